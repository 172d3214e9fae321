package dev.trimaran.events.node.budget;

/** Thrown when a call cannot get its memory. The call has written nothing, and may be retried. */
public final class BusyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BusyException(String message) {
    super(message, null, false, false);
  }
}
