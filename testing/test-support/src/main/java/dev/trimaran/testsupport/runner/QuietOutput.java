package dev.trimaran.testsupport.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Logger;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Holds back what tests print, and shows it only if a test fails. Many tests cause failures on
 * purpose, so the logs of a passing build are full of stack traces. The root POM enables this
 * listener for the quick tests; {@code -Dtest.quiet=false} disables it.
 */
public final class QuietOutput implements TestExecutionListener {

  /** A failing test shows at most this much of the end of its output. */
  static final int MAX_BYTES = 1 << 20;

  private final boolean isEnabled;
  private final Tail tail = new Tail();
  private PrintStream out = System.out;
  private PrintStream err = System.err;

  public QuietOutput() {
    this(Boolean.getBoolean("test.quiet"));
  }

  QuietOutput(boolean isEnabled) {
    this.isEnabled = isEnabled;
  }

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    if (isEnabled) {
      out = System.out;
      err = System.err;
      var held = new PrintStream(tail, true, UTF_8);
      System.setOut(held);
      System.setErr(held);
      // A handler that was created while the tests were discovered has kept the original stream.
      Logger root = Logger.getLogger("");
      for (Handler handler : root.getHandlers()) {
        if (handler instanceof ConsoleHandler) {
          root.removeHandler(handler);
          root.addHandler(new ConsoleHandler());
        }
      }
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String output = tail.take();
    if (result.getStatus() == TestExecutionResult.Status.FAILED && isEnabled) {
      err.println("Output of the failed test " + test.getUniqueId() + ":");
      err.println(output);
      result.getThrowable().ifPresent(failure -> failure.printStackTrace(err));
    }
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    if (isEnabled) {
      System.setOut(out);
      System.setErr(err);
    }
  }

  /** The latest output since the previous test ended. */
  private static final class Tail extends OutputStream {

    private byte[] bytes = new byte[0];
    private long count;

    @Override
    public synchronized void write(int b) {
      if (bytes.length == 0) {
        bytes = new byte[MAX_BYTES];
      }
      bytes[(int) (count++ % MAX_BYTES)] = (byte) b;
    }

    synchronized String take() {
      int end = (int) (count % MAX_BYTES);
      String older = count < MAX_BYTES ? "" : new String(bytes, end, MAX_BYTES - end, UTF_8);
      count = 0;
      return older + new String(bytes, 0, end, UTF_8);
    }
  }
}
