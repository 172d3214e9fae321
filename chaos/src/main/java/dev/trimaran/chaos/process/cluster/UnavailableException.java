package dev.trimaran.chaos.process.cluster;

/** Thrown when a server or cluster that should be available is unavailable. */
public final class UnavailableException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public UnavailableException(String message) {
    super(message);
  }
}
