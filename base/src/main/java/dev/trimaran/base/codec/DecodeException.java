package dev.trimaran.base.codec;

/**
 * Thrown when bytes do not match the expected format. The message gives the error and its offset.
 */
public final class DecodeException extends Exception {

  private static final long serialVersionUID = 1L;

  public DecodeException(String what, int offset) {
    super(what + " at offset " + offset);
  }

  /** Creates an exception that applies to the whole input and therefore has no offset. */
  public DecodeException(String what) {
    super(what);
  }
}
