package dev.trimaran.cli.connection;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.kv.KvConnection;
import dev.trimaran.client.local.ClusterDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options for connecting to the key-value store. The addresses are taken from {@code --endpoints},
 * the environment variable {@code TRIMARAN_ENDPOINTS} or the local cluster in {@code --dir}. The
 * default address is 127.0.0.1:2379. Subclasses declare the login options.
 */
public abstract class StoreConnection {

  private static final String ENDPOINTS_VARIABLE = "TRIMARAN_ENDPOINTS";

  @Option(
      names = {"--endpoints", "--endpoint"},
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the key-value store, separated by commas (default: $TRIMARAN_ENDPOINTS if"
              + " set, otherwise the cluster in --dir, otherwise 127.0.0.1:2379).")
  @Nullable List<String> endpoints;

  @Option(
      names = "--dir",
      paramLabel = "D",
      description = "Directory of the local cluster to connect to (default: ./.trimaran).")
  @Nullable Path directory;

  @Option(
      names = "--timeout",
      converter = Converters.Timeout.class,
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "Timeout for each request, in seconds (default: 5).")
  Duration timeout = Duration.ofSeconds(5);

  @Mixin TlsOptions tls = new TlsOptions();

  /** Determined on first use, because a password file may be a pipe that can be read only once. */
  private @Nullable Credentials credentials;

  /** Returns the login options that apply to the key-value store. */
  protected abstract Login login();

  /** Returns the system whose environment variables supply the credentials. */
  protected Service loginService() {
    return Service.KV;
  }

  TlsOptions storeTls() {
    return tls;
  }

  /** Returns the value of {@code --dir}, or null if the flag was not given. */
  public @Nullable Path directory() {
    return directory;
  }

  /** Returns the {@code host:port} addresses to connect to. */
  public List<String> endpoints() {
    return selected().addresses();
  }

  private Endpoints selected() {
    if (endpoints != null) {
      return Endpoints.parse(Service.KV, String.join(",", endpoints));
    }
    if (directory != null) {
      return Endpoints.of(new ClusterDirectory(directory).requireMembers().endpoints(Service.KV));
    }
    String variable = System.getenv(ENDPOINTS_VARIABLE);
    if (variable != null && !variable.isBlank()) {
      return Endpoints.parse(Service.KV, variable);
    }
    List<String> local = new ClusterDirectory(ClusterDirectory.DEFAULT_PATH).endpoints(Service.KV);
    return Endpoints.of(local.isEmpty() ? List.of("127.0.0.1:2379") : local);
  }

  /** Returns the TLS settings and the login for {@link #endpoints}. */
  public Credentials credentials() {
    if (credentials == null) {
      Optional<Path> local = localDirectory();
      credentials =
          local.isPresent()
              ? lookup().forCluster(local.get())
              : lookup().forEndpoints(selected(), directory);
    }
    return credentials;
  }

  private CredentialLookup lookup() {
    return new CredentialLookup(loginService(), storeTls(), login());
  }

  /** Returns whether the endpoints are the nodes of a local cluster. */
  public boolean isLocal() {
    return !hasExplicitEndpoints()
        && !new ClusterDirectory(directory == null ? ClusterDirectory.DEFAULT_PATH : directory)
            .endpoints(Service.KV)
            .isEmpty();
  }

  /** Returns the directory of the local cluster that the endpoints come from, if any. */
  public Optional<Path> localDirectory() {
    return isLocal()
        ? Optional.of(directory == null ? ClusterDirectory.DEFAULT_PATH : directory)
        : Optional.empty();
  }

  /**
   * Returns the cache addresses of the local cluster, or an empty list if the user specified
   * endpoints.
   */
  public List<String> cacheEndpoints() {
    return hasExplicitEndpoints()
        ? List.of()
        : new ClusterDirectory(directory == null ? ClusterDirectory.DEFAULT_PATH : directory)
            .endpoints(Service.CACHE);
  }

  /**
   * Returns the event store addresses of the local cluster, or an empty list if the user specified
   * endpoints.
   */
  public List<String> eventsEndpoints() {
    return hasExplicitEndpoints()
        ? List.of()
        : new ClusterDirectory(directory == null ? ClusterDirectory.DEFAULT_PATH : directory)
            .endpoints(Service.EVENTS);
  }

  /**
   * Returns whether the user specified endpoints, either with {@code --endpoints} or in the
   * environment. Returns false if the addresses come from a cluster directory or from the default.
   */
  public boolean hasExplicitEndpoints() {
    String variable = System.getenv(ENDPOINTS_VARIABLE);
    return endpoints != null || directory == null && variable != null && !variable.isBlank();
  }

  /** Returns the request timeout. */
  public Duration timeout() {
    return timeout;
  }

  /** Returns the connection that the options describe. */
  public KvConnection connect() {
    return new KvConnection(lookup().config(endpoints(), credentials(), timeout));
  }
}
