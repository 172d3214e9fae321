package dev.trimaran.cli.stream;

import dev.trimaran.cli.connection.CredentialLookup;
import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.connection.Selection;
import dev.trimaran.cli.connection.TlsOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.config.Service;
import dev.trimaran.operations.connection.events.EventConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for connecting to the event store; see {@link Selection}. */
public final class EventOptions {

  @Option(
      names = {"--endpoints", "--endpoint"},
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the event store, separated by commas (default: $TRIMARAN_EVENTS_ENDPOINTS"
              + " if set, otherwise the cluster in --dir, otherwise 127.0.0.1:2113).")
  @Nullable List<String> endpoints;

  @Option(
      names = "--dir",
      paramLabel = "D",
      description = "Directory of the local cluster to connect to (default: ./.trimaran).")
  @Nullable Path directory;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "User to authenticate as (default: admin for a secure local cluster, otherwise none).")
  @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the user's password (default: the password in"
              + " $TRIMARAN_EVENTS_PASSWORD).")
  @Nullable Path passwordFile;

  @Mixin final TlsOptions tls = new TlsOptions();

  @Option(
      names = "--timeout",
      converter = Converters.Timeout.class,
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "Timeout for each request, in seconds (default: 5).")
  Duration timeout = Duration.ofSeconds(5);

  private @Nullable Selection selection;

  private Selection selection() {
    if (selection == null) {
      selection =
          new Selection(
              Service.EVENTS,
              endpoints,
              directory,
              () -> new CredentialLookup(Service.EVENTS, tls, Login.of(user, passwordFile)),
              timeout);
    }
    return selection;
  }

  /** Returns the connection that the options describe. */
  public EventConnection connect() {
    return new EventConnection(selection().config());
  }
}
