package dev.trimaran.cache.core.rdb;

/**
 * Thrown while reading a malformed payload, and caught by the command that supplied the payload. It
 * has no stack trace.
 */
public final class BadPayloadException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public BadPayloadException(String what) {
    super(what, null, false, false);
  }
}
