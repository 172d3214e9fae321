package dev.trimaran.testcluster;

import dev.trimaran.testcluster.spi.ApplicationHost;
import dev.trimaran.testcluster.spi.ClusterPlan;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstancePreDestroyCallback;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * A cluster that follows JUnit's lifecycle. It is a subclass so that {@link TrimaranCluster} also
 * loads without JUnit.
 */
final class ClusterExtension extends TrimaranCluster
    implements ApplicationHost,
        BeforeAllCallback,
        InvocationInterceptor,
        ParameterResolver,
        BeforeEachCallback,
        AfterEachCallback,
        TestInstancePreDestroyCallback,
        AfterAllCallback {

  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(ClusterExtension.class);

  /** The number of log lines that are printed after a failed test. */
  private static final int LOG_LINES = 30;

  private final boolean keepsData;
  private final Baselines baselines = new Baselines(this);

  /** The class whose static initializer has built this cluster. Other classes only share it. */
  private final Optional<String> creator =
      StackWalker.getInstance()
          .walk(frames ->
              frames
                  .filter(frame -> frame.getMethodName().equals("<clinit>"))
                  .map(StackWalker.StackFrame::getClassName)
                  .findFirst());

  /** Held during each test, {@code @BeforeAll} method and start of an application. */
  private final ReentrantLock turn = new ReentrantLock(true);

  /** The IDs of the running classes or, for a cluster in an instance field, of the running test. */
  private final Set<String> users = ConcurrentHashMap.newKeySet();

  /** The running test, which holds {@link #turn}. */
  private volatile @Nullable String test;

  private final Map<Class<?>, Consumer<Parameter>> injectionListeners = new ConcurrentHashMap<>();
  private boolean isShared;
  private @Nullable String lastLineBeforeTest;

  private record Registered(List<TrimaranCluster> clusters) {}

  /** Stops a cluster at the end of a context, after all callbacks of other extensions. */
  @SuppressWarnings("deprecation") // Before version 5.13, JUnit closes only a CloseableResource.
  private record Stop(ClusterExtension cluster)
      implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    @Override
    public void close() {
      cluster.ifUnused(cluster::stop);
    }
  }

  private ClusterExtension(ClusterPlan plan, boolean keepsData) {
    super(plan);
    this.keepsData = keepsData;
  }

  static TrimaranCluster of(ClusterPlan plan, boolean keepsData) {
    return new ClusterExtension(plan, keepsData);
  }

  /** Returns the clusters that are registered for a running test. */
  static List<TrimaranCluster> clusters(ExtensionContext context) {
    Registered registered = context.getStore(NAMESPACE).get(Registered.class, Registered.class);
    return registered == null ? List.of() : registered.clusters();
  }

  private void inTurn(Runnable action) {
    turn.lock();
    try {
      action.run();
    } finally {
      turn.unlock();
    }
  }

  @Override
  public void useApplication(
      Class<?> testClass, BooleanSupplier hasStarted, Supplier<Application> application) {
    inTurn(() -> {
      if (keepsData) {
        baselines.addWithoutData(application.get());
        return;
      }
      baselines.useApplication(testClass, hasStarted.getAsBoolean(), application);
      if (test != null) {
        baselines.capture();
      }
    });
  }

  @Override
  public void beforeInjection(Class<?> testClass, Consumer<Parameter> listener) {
    injectionListeners.put(testClass, listener);
  }

  /** Resolves nothing. JUnit asks all resolvers first, so this call precedes any injection. */
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    if (!context.getUniqueId().equals(test)) { // A running test already has its application.
      context
          .getTestClass()
          .map(injectionListeners::get)
          .ifPresent(listener -> listener.accept(parameter.getParameter()));
    }
    return false;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    throw new IllegalStateException("unreachable, because supportsParameter returns false");
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    inTurn(() -> {
      Class<?> outer = user(context).map(ExtensionContext::getRequiredTestClass).orElse(null);
      users.add(context.getUniqueId());
      if (outer == null) {
        detectSharing(context);
      }
      start();
      if (!keepsData) {
        baselines.begin(context.getRequiredTestClass(), outer);
      }
    });
  }

  /** Returns the innermost context that uses this cluster. */
  private Optional<ExtensionContext> user(ExtensionContext context) {
    return users.contains(context.getUniqueId())
        ? Optional.of(context)
        : context.getParent().flatMap(this::user);
  }

  private void detectSharing(ExtensionContext context) {
    if (!isShared
        && creator.isPresent()
        && !creator.get().equals(context.getRequiredTestClass().getName())) {
      isShared = true;
      context.getRoot().getStore(NAMESPACE).put(this, new Stop(this));
    }
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    turn.lockInterruptibly();
    try {
      if (!keepsData) {
        baselines.beginSetup(context.getRequiredTestClass());
      }
      invocation.proceed();
    } finally {
      turn.unlock();
    }
  }

  @Override
  @SuppressWarnings(
      "LockNotBeforeTry") // JUnit calls afterEach on this thread, also after a failure.
  public void beforeEach(ExtensionContext context) throws InterruptedException {
    if (turn.isHeldByCurrentThread()) {
      throw new IllegalStateException(
          "a test has started within another test of the same cluster; register the cluster only"
              + " once, and add @Execution(SAME_THREAD) to the class");
    }
    if (keepsData && AnnotationSupport.isAnnotated(context.getTestMethod(), EveryCallFails.class)) {
      throw new IllegalStateException(
          "@EveryCallFails starts each run from the same data; remove keepDataBetweenTests(), and"
              + " write shared data in a @BeforeAll method");
    }
    turn.lockInterruptibly();
    test = context.getUniqueId();
    List<TrimaranCluster> all = new ArrayList<>(clusters(context));
    all.add(this);
    context.getStore(NAMESPACE).put(Registered.class, new Registered(all));
    if (user(context).isEmpty()) {
      beforeAll(context);
    }
    if (keepsData) {
      endFaults();
    } else {
      baselines.beginTest(context.getRequiredTestClass());
    }
    List<String> lines = logs();
    lastLineBeforeTest = lines.isEmpty() ? null : lines.getLast();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (!context.getUniqueId().equals(test)) {
      return;
    }
    try {
      verify(context.getExecutionException().orElse(null));
    } finally {
      try {
        afterAll(context);
      } finally {
        test = null;
        turn.unlock();
      }
    }
  }

  private void verify(@Nullable Throwable failure) {
    if (failure instanceof TestAbortedException) {
      faults.removeAll();
    } else if (failure != null) {
      printLogs();
    }
    faults.verify();
  }

  private void printLogs() {
    List<String> lines = logs();
    int first = lastLineBeforeTest == null ? 0 : lines.lastIndexOf(lastLineBeforeTest) + 1;
    lines
        .subList(Math.max(first, lines.size() - LOG_LINES), lines.size())
        .forEach(line -> System.err.println("trimaran: " + line));
  }

  /** A disabled test gets no other callback, although its instance may have started the nodes. */
  @Override
  public void preDestroyTestInstance(ExtensionContext context) {
    if (creator.isEmpty()) {
      ifUnused(() -> {
        faults.removeAll();
        stop();
      });
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (!users.remove(context.getUniqueId())) {
      return;
    }
    injectionListeners.remove(context.getRequiredTestClass());
    baselines.end(context.getRequiredTestClass());
    ifUnused(() -> {
      try {
        if (context.getExecutionException().isPresent()) {
          faults.removeAll(); // A setup that was cut short may not have reached its faults.
        }
        faults.verify();
      } finally {
        release(context);
      }
    });
  }

  private void release(ExtensionContext context) {
    if (!isShared) {
      context.getStore(NAMESPACE).put(this, new Stop(this));
    } else if (keepsData) {
      baselines.stop();
      reset();
    } else {
      baselines.awaitNextClass();
    }
  }

  /** The first check keeps the end of a class from waiting for the tests of another class. */
  private void ifUnused(Runnable action) {
    if (users.isEmpty()) {
      inTurn(() -> {
        if (users.isEmpty()) {
          action.run();
        }
      });
    }
  }

  private void stop() {
    isShared = false;
    try {
      baselines.stop();
    } finally {
      close();
    }
  }
}
