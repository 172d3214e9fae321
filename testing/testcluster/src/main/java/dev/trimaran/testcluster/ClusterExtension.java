package dev.trimaran.testcluster;

import dev.trimaran.testcluster.spi.ClusterPlan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A cluster that follows JUnit's lifecycle. It is a subclass so that {@link TrimaranCluster} also
 * loads without JUnit.
 */
final class ClusterExtension extends TrimaranCluster
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(ClusterExtension.class);

  /** The number of log lines that are printed after a failed test. */
  private static final int LOG_LINES = 30;

  private final boolean keepsData;

  /** The class or test whose end stops the cluster. Nested classes do not stop it. */
  private @Nullable String owner;

  /** The running test, which is recorded in order to detect parallel execution. */
  private @Nullable String test;

  private @Nullable String lastLineBeforeTest;

  private record Registered(List<TrimaranCluster> clusters) {}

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

  @Override
  public synchronized void beforeAll(ExtensionContext context) {
    if (owner == null) {
      owner = context.getUniqueId();
    }
    start();
  }

  @Override
  public synchronized void beforeEach(ExtensionContext context) {
    if (test != null) {
      throw new IllegalStateException(
          "two tests are using one cluster in parallel; add @Execution(SAME_THREAD) to the class, or"
              + " give each test its own cluster in an instance field");
    }
    if (keepsData && AnnotationSupport.isAnnotated(context.getTestMethod(), EveryCallFails.class)) {
      throw new IllegalStateException(
          "@EveryCallFails starts each run from empty data; remove keepDataBetweenTests()");
    }
    test = context.getUniqueId();
    List<TrimaranCluster> all = new ArrayList<>(clusters(context));
    all.add(this);
    context.getStore(NAMESPACE).put(Registered.class, new Registered(all));
    beforeAll(context);
    if (keepsData) {
      endFaults();
    } else {
      reset();
    }
    List<String> lines = logs();
    lastLineBeforeTest = lines.isEmpty() ? null : lines.getLast();
  }

  @Override
  public synchronized void afterEach(ExtensionContext context) {
    if (!context.getUniqueId().equals(test)) {
      return;
    }
    test = null;
    try {
      if (context.getExecutionException().isPresent()) {
        printLogs();
      }
      faults.verify();
    } finally {
      faults.clear();
      afterAll(context);
    }
  }

  private void printLogs() {
    List<String> lines = logs();
    int first = lastLineBeforeTest == null ? 0 : lines.lastIndexOf(lastLineBeforeTest) + 1;
    lines
        .subList(Math.max(first, lines.size() - LOG_LINES), lines.size())
        .forEach(line -> System.err.println("trimaran: " + line));
  }

  @Override
  public synchronized void afterAll(ExtensionContext context) {
    if (context.getUniqueId().equals(owner)) {
      owner = null;
      close();
    }
  }
}
