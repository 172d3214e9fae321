package dev.trimaran.events.toolkit.serialization;

/** Thrown when an event cannot be serialized or deserialized with the registered types. */
public final class SerializationException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public SerializationException(String message) {
    super(message);
  }

  public SerializationException(String message, Throwable cause) {
    super(message, cause);
  }
}
