package dev.trimaran.events.node.model;

/**
 * Thrown when a command is not written because the event store's tables would exceed their memory
 * limit. The tables do not shrink, so clients should not retry the command.
 */
public final class StoreFullException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public StoreFullException(String message) {
    super(message);
  }
}
