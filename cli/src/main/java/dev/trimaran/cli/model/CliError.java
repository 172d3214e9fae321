package dev.trimaran.cli.model;

/** A failure of a subcommand, with a description and a suggested next step. */
public final class CliError extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final ExitCode exit;
  private final String code;
  private final String hint;

  /**
   * Creates an error.
   *
   * @param code a stable uppercase identifier for scripts, such as {@code PORT_TAKEN}
   * @param message what failed and why
   * @param hint what the user should do next, or an empty string
   */
  public CliError(ExitCode exit, String code, String message, String hint) {
    super(message);
    this.exit = exit;
    this.code = code;
    this.hint = hint;
  }

  public ExitCode exit() {
    return exit;
  }

  public String code() {
    return code;
  }

  public String hint() {
    return hint;
  }

  /** Returns whether it is certain that the operation had no effect. */
  public boolean isDefinite() {
    return !code.equals("INDEFINITE");
  }

  /** Returns the message, or the code if there is no message. */
  public String message() {
    String message = getMessage();
    return message == null ? code : message;
  }
}
