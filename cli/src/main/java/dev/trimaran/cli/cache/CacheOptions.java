package dev.trimaran.cli.cache;

import dev.trimaran.cli.connection.CredentialLookup;
import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.connection.TlsOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.cache.CacheConnection;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.ClusterDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options for connecting to the cache. The address is taken from {@code --endpoint}, the
 * environment variable {@code TRIMARAN_CACHE_ENDPOINT} or the local cluster in {@code --dir}. The
 * default address is 127.0.0.1:6379. {@link CredentialLookup} determines the TLS settings and the
 * login. If there are several addresses, the request is sent to the first node that accepts a
 * connection. A request is never sent twice.
 */
public final class CacheOptions {

  private static final String ENDPOINT_VARIABLE = "TRIMARAN_CACHE_ENDPOINT";
  private static final String DEFAULT_ENDPOINT = "127.0.0.1:6379";

  @Option(
      names = {"--endpoint", "--endpoints"},
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the cache, separated by commas (default: $TRIMARAN_CACHE_ENDPOINT if set,"
              + " otherwise the cluster in --dir, otherwise 127.0.0.1:6379).")
  @Nullable String endpoint;

  @Option(
      names = "--dir",
      paramLabel = "D",
      description = "Directory of the local cluster to connect to (default: ./.trimaran).")
  @Nullable Path directory;

  @Option(
      names = {"-n", "--database"},
      paramLabel = "N",
      description = "Number of the Redis database to use (default: 0).")
  @Nullable Integer database;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "User to authenticate as (default: the default user).")
  @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the user's password (default: the password in"
              + " $TRIMARAN_CACHE_PASSWORD).")
  @Nullable Path passwordFile;

  @Mixin final TlsOptions tls = new TlsOptions();

  @Option(
      names = "--timeout",
      converter = Converters.Timeout.class,
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "Timeout for each request, in seconds (default: 5).")
  Duration timeout = Duration.ofSeconds(5);

  private List<String> fallbacks = List.of();
  private @Nullable CredentialLookup lookup;

  /** Determined on first use, because a password file may be a pipe that can be read only once. */
  private @Nullable Credentials credentials;

  /**
   * Returns options for a subcommand that connects to several systems, and therefore declares the
   * flags itself. A null argument stands for a flag that was not given.
   */
  public static CacheOptions of(
      @Nullable String endpoint,
      @Nullable Path directory,
      CredentialLookup lookup,
      Duration timeout) {
    CacheOptions options = new CacheOptions();
    options.endpoint = endpoint;
    options.directory = directory;
    options.lookup = lookup;
    options.timeout = timeout;
    return options;
  }

  private CredentialLookup lookup() {
    return lookup == null
        ? new CredentialLookup(Service.CACHE, tls, Login.of(user, passwordFile))
        : lookup;
  }

  private Credentials credentials() {
    if (credentials == null) {
      Optional<Path> local =
          localDirectory()
              .filter(cluster -> !new ClusterDirectory(cluster).endpoints(Service.CACHE).isEmpty());
      credentials =
          local.isPresent()
              ? lookup().forCluster(local.get())
              : lookup().forEndpoints(endpoints(), directory);
    }
    return credentials;
  }

  /** Returns the directory of the local cluster, or empty if an endpoint was specified. */
  public Optional<Path> localDirectory() {
    return explicitEndpoints().isPresent()
        ? Optional.empty()
        : Optional.of(directory == null ? ClusterDirectory.DEFAULT_PATH : directory);
  }

  private Optional<String> explicitEndpoints() {
    return endpoint != null || directory != null
        ? Optional.ofNullable(endpoint)
        : Optional.ofNullable(System.getenv(ENDPOINT_VARIABLE)).filter(text -> !text.isBlank());
  }

  /**
   * Sets the addresses of fallback nodes in the same cluster. They are tried only if none of the
   * configured nodes accepts a connection.
   */
  public void fallBackTo(List<String> others) {
    fallbacks = others;
  }

  /** Returns the configured addresses, without the fallback nodes. */
  public List<String> addresses() {
    return endpoints().addresses();
  }

  /** Returns the database that an option or the endpoint's URL selects. */
  public Optional<Integer> selectedDatabase() {
    return Optional.ofNullable(database).or(() -> endpoints().database());
  }

  private Endpoints endpoints() {
    Optional<String> explicitEndpoints = explicitEndpoints();
    if (explicitEndpoints.isPresent()) {
      return Endpoints.parse(Service.CACHE, explicitEndpoints.get());
    }
    List<String> local =
        new ClusterDirectory(localDirectory().orElseThrow()).endpoints(Service.CACHE);
    if (local.isEmpty() && directory != null) {
      throw TrimaranException.wrongState(
          "NO_CACHE",
          "there is no local cluster with a cache in " + directory,
          "start one with: trimaran up --dir " + directory);
    }
    return Endpoints.of(local.isEmpty() ? List.of(DEFAULT_ENDPOINT) : local);
  }

  /** Returns the connection that the options describe. */
  public CacheConnection connect() {
    List<String> all = Stream.concat(addresses().stream(), fallbacks.stream()).distinct().toList();
    return new CacheConnection(
        lookup().config(all, credentials(), timeout), selectedDatabase().orElse(0));
  }
}
