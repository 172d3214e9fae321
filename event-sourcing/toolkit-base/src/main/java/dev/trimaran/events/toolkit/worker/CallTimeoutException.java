package dev.trimaran.events.toolkit.worker;

/** The failure of an input whose call has exceeded the call timeout. */
public final class CallTimeoutException extends RuntimeException {
  private static final long serialVersionUID = 1;

  CallTimeoutException(String message) {
    super(message);
  }
}
