package dev.trimaran.base.codec;

/**
 * Thrown when bytes do not match the expected format. The message describes the error and gives the
 * byte offset at which it was found.
 */
public final class DecodeException extends Exception {

  private static final long serialVersionUID = 1L;

  public DecodeException(String description, int offset) {
    super(description + " at offset " + offset);
  }

  /** Creates an exception that applies to the whole input and therefore has no offset. */
  public DecodeException(String description) {
    super(description);
  }
}
