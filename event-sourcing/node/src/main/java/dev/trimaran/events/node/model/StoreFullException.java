package dev.trimaran.events.node.model;

/**
 * Thrown when a command is not written because a member has no memory for it; see {@code
 * TableMemory}. Like a full disk, this lasts until an operator makes room.
 */
public final class StoreFullException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public StoreFullException(String message) {
    super(message);
  }
}
