package dev.trimaran.cache.core.model;

/**
 * The error reply of a command. A command handler throws this exception before changing any data.
 * The engine catches it and writes the error to the client, so the exception never propagates out
 * of the engine. To keep errors cheap, the exception has no stack trace, and the common errors are
 * constants in {@link CommandErrors}.
 */
public final class CommandException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an error from its text, such as {@code "ERR syntax error"}. The text starts with the
   * error code, and omits the "-" that marks an error in the Redis protocol.
   */
  public CommandException(String text) {
    super(text, null, false, false);
  }

  /** Returns the error text. It starts with the error code, such as {@code ERR}. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
