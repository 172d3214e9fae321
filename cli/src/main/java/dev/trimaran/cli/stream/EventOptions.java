package dev.trimaran.cli.stream;

import dev.trimaran.cli.connection.CredentialLookup;
import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.connection.TlsOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.events.EventConnection;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.ClusterDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options for connecting to the event store. The addresses are taken from {@code --endpoints}, the
 * environment variable {@code TRIMARAN_EVENTS_ENDPOINTS} or the local cluster in {@code --dir}. The
 * default address is 127.0.0.1:2113. {@link CredentialLookup} determines the TLS settings and the
 * login.
 */
public final class EventOptions {

  private static final String ENDPOINTS_VARIABLE = "TRIMARAN_EVENTS_ENDPOINTS";
  private static final String DEFAULT_ENDPOINT = "127.0.0.1:2113";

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

  private @Nullable CredentialLookup lookup;

  /** Determined on first use, because a password file may be a pipe that can be read only once. */
  private @Nullable Credentials credentials;

  /**
   * Returns options for a subcommand that connects to several systems, and therefore declares the
   * flags itself. A null argument stands for a flag that was not given.
   */
  public static EventOptions of(
      @Nullable List<String> endpoints,
      @Nullable Path directory,
      CredentialLookup lookup,
      Duration timeout) {
    EventOptions options = new EventOptions();
    options.endpoints = endpoints;
    options.directory = directory;
    options.lookup = lookup;
    options.timeout = timeout;
    return options;
  }

  /** Returns whether the addresses come from a flag or from the environment. */
  public boolean hasExplicitEndpoints() {
    return endpoints != null || (directory == null && variable(ENDPOINTS_VARIABLE).isPresent());
  }

  /**
   * Returns the directory of the selected local cluster, or empty if no local cluster is selected.
   */
  private Optional<Path> local() {
    if (endpoints != null) {
      return Optional.empty();
    }
    if (directory != null) {
      return Optional.of(directory);
    }
    return variable(ENDPOINTS_VARIABLE).isPresent()
            || new ClusterDirectory(ClusterDirectory.DEFAULT_PATH)
                .endpoints(Service.EVENTS)
                .isEmpty()
        ? Optional.empty()
        : Optional.of(ClusterDirectory.DEFAULT_PATH);
  }

  /** Returns the {@code host:port} of each selected node. */
  public List<String> addresses() {
    return endpoints().addresses();
  }

  private Endpoints endpoints() {
    if (endpoints != null) {
      return Endpoints.parse(Service.EVENTS, String.join(",", endpoints));
    }
    Path cluster = local().orElse(null);
    if (cluster == null) {
      return Endpoints.parse(Service.EVENTS, variable(ENDPOINTS_VARIABLE).orElse(DEFAULT_ENDPOINT));
    }
    List<String> found = new ClusterDirectory(cluster).endpoints(Service.EVENTS);
    if (found.isEmpty()) {
      throw TrimaranException.wrongState(
          "NO_EVENT_STORE",
          "there is no local cluster with an event store in " + cluster,
          "start one with: trimaran up --dir " + cluster);
    }
    return Endpoints.of(found);
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).map(String::strip).filter(v -> !v.isEmpty());
  }

  private CredentialLookup lookup() {
    return lookup == null
        ? new CredentialLookup(Service.EVENTS, tls, Login.of(user, passwordFile))
        : lookup;
  }

  /** Returns the TLS settings and the login for the selected event store. */
  public Credentials credentials() {
    if (credentials == null) {
      Optional<Path> local = local();
      credentials =
          local.isPresent()
              ? lookup().forCluster(local.get())
              : lookup().forEndpoints(endpoints(), directory);
    }
    return credentials;
  }

  /** Returns the connection that the options describe. */
  public EventConnection connect() {
    return new EventConnection(lookup().config(addresses(), credentials(), timeout));
  }
}
