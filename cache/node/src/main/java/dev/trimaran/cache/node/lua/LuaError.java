package dev.trimaran.cache.node.lua;

/** The failure of a {@link HostFunction}; Lua raises it in the script that has called. */
final class LuaError extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** The form in which a script sees it. */
  enum Form {
    /** A string that begins with the position of the call, as errors of Lua's libraries do. */
    TEXT,
    /** A table whose field {@code err} is an error reply, as errors of {@code redis} are. */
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
   * @param text with its prefix, such as {@code ERR}; one byte in each character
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
