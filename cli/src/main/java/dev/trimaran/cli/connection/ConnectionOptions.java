package dev.trimaran.cli.connection;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a subcommand that connects only to the key-value store. */
public final class ConnectionOptions extends StoreConnection {

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "User to authenticate as (default: the common name of the client certificate, if any).")
  @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the user's password (default: the password in"
              + " $TRIMARAN_KV_PASSWORD).")
  @Nullable Path passwordFile;

  @Override
  protected Login login() {
    return Login.of(user, passwordFile);
  }
}
