package dev.trimaran.cache.node.lua;

/** An error thrown by a {@link HostFunction}, which Lua raises in the calling script. */
final class LuaError extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** The form in which the script sees the error. */
  enum Form {
    /**
     * A string prefixed with the position of the call, like the errors of Lua's standard libraries.
     */
    TEXT,
    /**
     * A table whose {@code err} field is an error reply, like the errors of the {@code redis}
     * library.
     */
    REPLY
  }

  private final Form form;

  private LuaError(Form form, String message) {
    super(message, null, false, false);
    this.form = form;
  }

  static LuaError of(String message) {
    return new LuaError(Form.TEXT, message);
  }

  /**
   * Creates an error in the form of a Redis error reply.
   *
   * @param text the message including its prefix, such as {@code ERR}, with one byte per character
   */
  static LuaError reply(String text) {
    return new LuaError(Form.REPLY, text);
  }

  Form form() {
    return form;
  }

  String text() {
    return String.valueOf(getMessage());
  }
}
