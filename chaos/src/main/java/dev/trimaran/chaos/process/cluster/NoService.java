package dev.trimaran.chaos.process.cluster;

/** Thrown when servers that should be available are not. */
public final class NoService extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public NoService(String message) {
    super(message);
  }
}
