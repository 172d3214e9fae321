package dev.trimaran.cli.connection;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --user} option, which authenticates the CLI to the event store. */
public final class EventLogin {

  public static final String PASSWORD_VARIABLE = "TRIMARAN_EVENTS_PASSWORD";

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "Event store user to authenticate as (default: no authentication). The password is read"
              + " from $TRIMARAN_EVENTS_PASSWORD.")
  @Nullable String user;

  /** Returns {@code user:password}, or an empty string if no user was specified. */
  public String credentials() {
    return user == null ? "" : user + ":" + password();
  }

  /**
   * Returns {@code user:password}. The arguments are the user and password that an event store URL
   * contains, or empty strings if it contains none. {@code --user} takes precedence over them.
   */
  public String credentials(String urlUser, String urlPassword) {
    if (user != null || urlUser.isEmpty()) {
      return credentials();
    }
    return urlUser + ":" + (urlPassword.isEmpty() ? password() : urlPassword);
  }

  private static String password() {
    String password = System.getenv(PASSWORD_VARIABLE);
    if (password == null || password.isEmpty()) {
      throw new CliError(
          ExitCode.USAGE, "NO_PASSWORD", "--user needs a password", "set " + PASSWORD_VARIABLE);
    }
    return password;
  }
}
