package dev.trimaran.chaos.process.cluster;

/**
 * Thrown when a probe observes a state that a correct cluster never reaches, however slow it is.
 */
public final class ViolationException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public ViolationException(String message) {
    super(message);
  }
}
