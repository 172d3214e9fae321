package dev.trimaran.testsupport.runner;

import java.io.PrintStream;
import java.net.SocketTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints results as they arrive, and distinguishes timeouts from other failures. */
final class Report implements TestExecutionListener {

  /** The exit status of {@code timeout}, and of a run in which every failure was a timeout. */
  static final int TIMED_OUT = 124;

  private static final double MIN_PRINTED_SECONDS = 3;

  private record Start(long nanos, long seedReads) {}

  private final PrintStream out;
  private final boolean requireSeeds;
  private final Runnable onWrongResult;
  private final Map<TestIdentifier, Start> running = new HashMap<>();
  private int passed;
  private int timedOut;
  private int wrong;

  Report(PrintStream out, boolean requireSeeds, Runnable onWrongResult) {
    this.out = out;
    this.requireSeeds = requireSeeds;
    this.onWrongResult = onWrongResult;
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
    fail(test, new AssertionError("a test must not be skipped: " + reason));
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    switch (result.getStatus()) {
      case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
      case ABORTED -> executionSkipped(test, result.getThrowable().orElseThrow().toString());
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
    out.println(passed + " passed, " + (timedOut + wrong) + " failed");
    return wrong > 0 ? 1 : timedOut > 0 ? TIMED_OUT : 0;
  }

  private void fail(TestIdentifier test, Throwable failure) {
    if (isTimeout(failure) && !hasAssertionError(failure)) {
      timedOut++;
      out.println("TIMED OUT " + name(test));
    } else {
      wrong++;
      onWrongResult.run();
      out.println("FAILED " + name(test));
    }
    failure.printStackTrace(out);
  }

  static boolean isTimeout(Throwable failure) {
    return failure instanceof TimeoutException
        || failure instanceof ConditionTimeoutException
        || failure instanceof SocketTimeoutException
        || failure instanceof HttpTimeoutException
        || (failure.getCause() != null && isTimeout(failure.getCause()));
  }

  private static boolean hasAssertionError(Throwable failure) {
    return failure instanceof AssertionError
        || Arrays.stream(failure.getSuppressed()).anyMatch(Report::hasAssertionError)
        || (failure.getCause() != null && hasAssertionError(failure.getCause()));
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
