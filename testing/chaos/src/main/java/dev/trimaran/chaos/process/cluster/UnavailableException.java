package dev.trimaran.chaos.process.cluster;

import java.util.concurrent.TimeoutException;

/** Thrown when a server or cluster that should be available is unavailable. */
public final class UnavailableException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public UnavailableException(String message) {
    super(message);
  }

  /** Returns an exception whose cause, a {@link TimeoutException}, tells it apart from a crash. */
  static UnavailableException timedOut(String message) {
    var timeout = new UnavailableException(message);
    timeout.initCause(new TimeoutException(message));
    return timeout;
  }
}
