package dev.trimaran.cli.connection;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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

  /**
   * Returns options for a subcommand that declares the flags itself. A null argument stands for a
   * flag that was not given.
   */
  public static ConnectionOptions of(
      @Nullable List<String> endpoints,
      @Nullable Path directory,
      TlsOptions tls,
      Login login,
      Duration timeout) {
    ConnectionOptions options = new ConnectionOptions();
    options.endpoints = endpoints;
    options.directory = directory;
    options.tls = tls;
    options.user = login.user();
    options.passwordFile = login.passwordFile();
    options.timeout = timeout;
    return options;
  }

  @Override
  protected Login login() {
    return Login.of(user, passwordFile);
  }
}
