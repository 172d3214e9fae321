package dev.trimaran.testsupport.runner;

import java.io.PrintStream;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints results as they arrive. A skipped test is a failure, unless it is disabled on Windows. */
final class Report implements TestExecutionListener {

  private static final double MIN_PRINTED_SECONDS = 3;

  private record Start(long nanos, long seedReads) {}

  private final PrintStream out;
  private final boolean requireSeeds;
  private final Map<TestIdentifier, Start> running = new HashMap<>();
  private int passed;
  private int failed;

  Report(PrintStream out, boolean requireSeeds) {
    this.out = out;
    this.requireSeeds = requireSeeds;
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    running.put(test, new Start(System.nanoTime(), SeedReads.count()));
    if (isTopLevelClass(test)) {
      out.println("running " + name(test));
    }
  }

  @Override
  public synchronized void executionSkipped(TestIdentifier test, String reason) {
    if (System.getProperty("os.name", "").startsWith("Windows")) {
      out.println("DISABLED " + name(test) + ": " + reason);
    } else {
      failSkipped(test, reason);
    }
  }

  private void failSkipped(TestIdentifier test, String reason) {
    fail(test, new AssertionError("a test must not be skipped: " + reason));
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    switch (result.getStatus()) {
      case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
      case ABORTED -> failSkipped(test, result.getThrowable().orElseThrow().toString());
      case FAILED -> fail(test, result.getThrowable().orElseThrow());
    }
    Start start = Objects.requireNonNull(running.remove(test));
    if (requireSeeds && isTopLevelClass(test) && start.seedReads() == SeedReads.count()) {
      fail(test, new AssertionError("the class is tagged seeded, but takes no seed from Seeds"));
    }
    double seconds = (System.nanoTime() - start.nanos()) / 1e9;
    if (isTopLevelClass(test) || (test.isTest() && seconds >= MIN_PRINTED_SECONDS)) {
      out.printf(Locale.ROOT, "%7.1f s  %s%n", seconds, name(test));
    }
  }

  /** Prints the totals, and returns the exit status. */
  synchronized int finish() {
    out.println(passed + " passed, " + failed + " failed");
    return failed > 0 ? 1 : 0;
  }

  private void fail(TestIdentifier test, Throwable failure) {
    failed++;
    out.println("FAILED " + name(test));
    failure.printStackTrace(out);
  }

  private static boolean isTopLevelClass(TestIdentifier test) {
    return test.getUniqueIdObject().getSegments().size() == 2;
  }

  private static String name(TestIdentifier test) {
    if (test.getSource().orElse(null) instanceof MethodSource source) {
      String method = source.getMethodName();
      String arguments =
          test.getDisplayName().startsWith(method) ? "" : " " + test.getDisplayName();
      return source.getJavaClass().getSimpleName() + "#" + method + arguments;
    }
    return test.getDisplayName();
  }
}
