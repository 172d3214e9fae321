package dev.trimaran.events.toolkit.worker;

/**
 * A process has exceeded one of the toolkit's limits. The message is always stored, so it must not
 * quote the application's data.
 */
public final class ProcessLimitException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  public ProcessLimitException(String message) {
    super(message);
  }
}
