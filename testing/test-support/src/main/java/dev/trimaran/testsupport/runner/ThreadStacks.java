package dev.trimaran.testsupport.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.TimeoutException;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.PreInterruptCallback;
import org.junit.jupiter.api.extension.PreInterruptContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Saves the thread stacks of all JVMs of a CI step when a test times out. That must happen before
 * the test stops its servers, so a report at the end of the test would be too late.
 */
public final class ThreadStacks
    implements PreInterruptCallback,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler {

  /** Runs {@code .ci/save-stacks}, if this JVM belongs to a CI step. */
  public static void save(String reason) {
    String script = System.getenv("STEP_SAVE_STACKS");
    if (script == null || System.getenv("STEP_STACKS") == null) {
      return;
    }
    try {
      new ProcessBuilder(script, reason.lines().findFirst().orElse("").replace('\0', ' '))
          .start()
          .onExit()
          .join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void beforeThreadInterrupt(PreInterruptContext interrupt, ExtensionContext test) {
    save(test.getUniqueId());
  }

  @Override
  public void handleTestExecutionException(ExtensionContext test, Throwable failure)
      throws Throwable {
    throw saveIfTimeout(test, failure);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext test, Throwable failure)
      throws Throwable {
    throw saveIfTimeout(test, failure);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext test, Throwable failure)
      throws Throwable {
    throw saveIfTimeout(test, failure);
  }

  @Override
  public void handleAfterEachMethodExecutionException(ExtensionContext test, Throwable failure)
      throws Throwable {
    throw saveIfTimeout(test, failure);
  }

  @Override
  public void handleAfterAllMethodExecutionException(ExtensionContext test, Throwable failure)
      throws Throwable {
    throw saveIfTimeout(test, failure);
  }

  private static boolean isTimeout(Throwable failure) {
    return failure instanceof TimeoutException
        || failure instanceof ConditionTimeoutException
        || failure instanceof SocketTimeoutException
        || failure instanceof HttpTimeoutException
        || (failure.getCause() != null && isTimeout(failure.getCause()));
  }

  private static Throwable saveIfTimeout(ExtensionContext test, Throwable failure) {
    if (isTimeout(failure)) {
      save(test.getUniqueId());
    }
    return failure;
  }
}
