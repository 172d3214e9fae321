package dev.trimaran.spring.events;

import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * Knows whether the transaction of a connection has ended. Spring keeps the connection bound to the
 * thread while it runs the listeners after a commit, and still reports an active transaction, but
 * nothing commits that connection again.
 */
final class TransactionPhases implements BeanPostProcessor {
  private static final List<String> BOUNDARIES =
      List.of(TransactionTemplate.class.getName(), TransactionAspectSupport.class.getName());

  /**
   * The latest transaction of each connection holder. Only the transaction and its stores keep it
   * reachable.
   */
  private final Map<ConnectionHolder, WeakReference<Transaction>> transactions =
      Collections.synchronizedMap(new WeakHashMap<>());

  private volatile boolean hasJta;

  /** An application without a PostgreSQL log should not pay for each transaction. */
  private volatile boolean isTracking;

  /** One transaction. It learns of its end before the application's own listeners do. */
  static final class Transaction implements TransactionSynchronization {
    private static final Transaction ENDED = new Transaction(() -> {}, false);

    static {
      ENDED.hasEnded = true;
    }

    private final Runnable flush;
    private final boolean isReadOnly;
    private volatile boolean hasEnded;
    private boolean isFlushing;

    private Transaction(Runnable flush, boolean isReadOnly) {
      this.flush = flush;
      this.isReadOnly = isReadOnly;
    }

    boolean hasEnded() {
      return hasEnded;
    }

    boolean canWrite() {
      return !isReadOnly && !hasEnded;
    }

    /**
     * Writes JPA's pending changes. At the commit, they would wait for row locks while this
     * transaction holds the log's lock. An entity listener is already inside a flush, or precedes
     * one.
     */
    void flushEntities() {
      if (isFlushing
          || isCalledFrom(frame ->
              frame.getClassName().startsWith("org.hibernate.")
                  || frame.getClassName().startsWith("org.eclipse.persistence."))) {
        return;
      }
      isFlushing = true;
      try {
        flush.run();
      } finally {
        isFlushing = false;
      }
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      hasEnded = true;
    }

    @Override
    public void afterCompletion(int status) {
      hasEnded = true;
    }
  }

  private static boolean isCalledFrom(Predicate<StackWalker.StackFrame> caller) {
    return StackWalker.getInstance().walk(frames -> frames.anyMatch(caller));
  }

  void startTracking() {
    isTracking = true;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof ConfigurableTransactionManager manager) {
      hasJta |= bean.getClass().getName().contains("Jta");
      Method getter = ReflectionUtils.findMethod(bean.getClass(), "getDataSource");
      Object database = getter == null ? null : ReflectionUtils.invokeMethod(getter, bean);
      if (database != null) {
        List<TransactionExecutionListener> listeners =
            new ArrayList<>(manager.getTransactionExecutionListeners());
        listeners.addFirst(new Beginnings(database));
        manager.setTransactionExecutionListeners(listeners);
      }
    }
    return bean;
  }

  private final class Beginnings implements TransactionExecutionListener {
    private final Object database;

    Beginnings(Object database) {
      this.database = database;
    }

    @Override
    public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
      if (isTracking
          && failure == null
          && execution.isNewTransaction()
          && execution instanceof TransactionStatus status
          && TransactionSynchronizationManager.isSynchronizationActive()
          && TransactionSynchronizationManager.getResource(database)
              instanceof ConnectionHolder holder) {
        transactions.put(holder, new WeakReference<>(track(status::flush)));
      }
    }
  }

  private static Transaction track(Runnable flush) {
    var transaction =
        new Transaction(flush, TransactionSynchronizationManager.isCurrentTransactionReadOnly());
    TransactionSynchronizationManager.registerSynchronization(transaction);
    return transaction;
  }

  /**
   * Returns the transaction of a bound connection, or null if no transaction will commit that
   * connection.
   */
  @Nullable Transaction of(ConnectionHolder holder) {
    WeakReference<Transaction> known = transactions.get(holder);
    if (known != null) {
      return Objects.requireNonNullElse(known.get(), Transaction.ENDED);
    }
    boolean isManaged =
        hasJta
            || !(holder.getConnectionHandle() instanceof SimpleConnectionHandle)
            || Boolean.TRUE.equals(
                new DirectFieldAccessor(holder).getPropertyValue("transactionActive"));
    if (!isManaged || !TransactionSynchronizationManager.isActualTransactionActive()) {
      return null;
    }
    // The transaction manager is not a bean, so only the stack shows the phase.
    if (!isCalledFrom(TransactionPhases::runsListeners)) {
      return track(TransactionSynchronizationUtils::triggerFlush);
    }
    if (isInTransactionalListener()) {
      throw new IllegalStateException(
          "the event store cannot tell whether the transaction has already committed: define a JDBC"
              + " or JPA transaction manager as a bean, or call the store without a transaction");
    }
    return Transaction.ENDED;
  }

  private static boolean runsListeners(StackWalker.StackFrame frame) {
    return frame.getClassName().equals(TransactionSynchronizationUtils.class.getName())
        && frame.getMethodName().startsWith("invokeAfter");
  }

  /** Such a listener may have a new transaction, or take part in the one that has ended. */
  private static boolean isInTransactionalListener() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .takeWhile(frame -> !runsListeners(frame))
                .map(StackWalker.StackFrame::getClassName)
                .anyMatch(BOUNDARIES::contains));
  }
}
