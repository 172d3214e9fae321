package dev.trimaran.cli.connection;

import dev.trimaran.base.file.TextInput;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The login options of one system. No option takes the password itself, because other users of the
 * machine can read the arguments of a process.
 *
 * @param user the user name, or null if the option was not given
 * @param passwordFile the file with the password, or null if the option was not given
 * @param prefix the common start of the two options' names, such as {@code --} or {@code --kv-}
 */
public record Login(@Nullable String user, @Nullable Path passwordFile, String prefix) {

  /** Creates the login of the options {@code --user} and {@code --password-file}. */
  public static Login of(@Nullable String user, @Nullable Path passwordFile) {
    return new Login(user, passwordFile, "--");
  }

  boolean isGiven() {
    return user != null || passwordFile != null;
  }

  String userOption() {
    return prefix + "user";
  }

  String fileOption() {
    return prefix + "password-file";
  }

  /** Returns the password's line of the file, or empty if no file was given. */
  public Optional<String> passwordFromFile() {
    if (passwordFile == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(TextInput.passwordLine(passwordFile));
    } catch (IOException e) {
      throw TrimaranException.invalid(
          "NO_PASSWORD",
          "cannot read the password: " + Failures.describe(e),
          fileOption() + " must name a file whose first line is the password");
    }
  }
}
