package dev.trimaran.spring.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Binds one cache's pending changes to a transaction. Only this class needs spring-tx. */
final class AfterCommit implements TransactionSynchronization {
  private final CacheAdapter cache;
  private final PendingChanges changes;
  private volatile boolean isCompleting;

  private AfterCommit(CacheAdapter cache) {
    this.cache = cache;
    changes =
        new PendingChanges(cache, TransactionSynchronizationManager.isCurrentTransactionReadOnly());
  }

  /** Returns the changes of this thread's transaction, or null outside a transaction. */
  static @Nullable PendingChanges changesOf(CacheAdapter cache) {
    if (!TransactionSynchronizationManager.isSynchronizationActive()
        || !TransactionSynchronizationManager.isActualTransactionActive()) {
      return null;
    }
    if (TransactionSynchronizationManager.getResource(cache) instanceof AfterCommit bound
        && !bound.isCompleting) {
      return bound.changes;
    }
    var created = new AfterCommit(cache);
    TransactionSynchronizationManager.registerSynchronization(created);
    created.resume();
    return created.changes;
  }

  /** The application's own listeners must see the changes. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void suspend() {
    if (equals(TransactionSynchronizationManager.getResource(cache))) {
      TransactionSynchronizationManager.unbindResource(cache);
    }
  }

  @Override
  public void resume() {
    if (!isCompleting) {
      TransactionSynchronizationManager.unbindResourceIfPossible(cache);
      TransactionSynchronizationManager.bindResource(cache, this);
    }
  }

  @Override
  public void savepointRollback(Object savepoint) {
    changes.discardValues();
  }

  /** Unbinds here, because JTA can complete a transaction on another thread. */
  @Override
  public void beforeCompletion() {
    isCompleting = true;
    suspend();
  }

  @Override
  public void afterCommit() {
    changes.commit();
  }

  /** Spring calls only this method if another {@code afterCommit} has made the changes. */
  @Override
  public void afterCompletion(int status) {
    beforeCompletion();
    switch (status) {
      case STATUS_COMMITTED -> changes.commit();
      case STATUS_ROLLED_BACK -> changes.rollback();
      default -> {
        changes.discardValues(); // An eviction is correct for either outcome.
        changes.commit();
      }
    }
  }
}
