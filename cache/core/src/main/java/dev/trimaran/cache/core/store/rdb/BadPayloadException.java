package dev.trimaran.cache.core.store.rdb;

/**
 * Thrown when a serialized value (a {@code DUMP} payload) is malformed. The command that is
 * decoding the payload catches this exception. The exception has no stack trace.
 */
public final class BadPayloadException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public BadPayloadException(String description) {
    super(description, null, false, false);
  }
}
