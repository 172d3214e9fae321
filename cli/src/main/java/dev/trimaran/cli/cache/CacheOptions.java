package dev.trimaran.cli.cache;

import dev.trimaran.cli.cluster.LocalCluster;
import dev.trimaran.cli.connection.CredentialLookup;
import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.connection.TlsOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.client.transport.TransportErrors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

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

  /** Returns options for one node of the same cache, with the same credentials. */
  public CacheOptions forNode(String address) {
    CacheOptions options = of(address, directory, lookup(), timeout);
    options.credentials = credentials();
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
          localDirectory().filter(cluster -> !LocalCluster.cacheEndpoints(cluster).isEmpty());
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
        : Optional.of(directory == null ? LocalCluster.DEFAULT_DIRECTORY : directory);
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
    List<String> local = LocalCluster.cacheEndpoints(localDirectory().orElseThrow());
    if (local.isEmpty() && directory != null) {
      throw TrimaranException.wrongState(
          "NO_CACHE",
          "there is no local cluster with a cache in " + directory,
          "start one with: trimaran up --dir " + directory);
    }
    return Endpoints.of(local.isEmpty() ? List.of(DEFAULT_ENDPOINT) : local);
  }

  /** Connects, runs {@code work}, and converts any failure to a {@link TrimaranException}. */
  public <T extends @Nullable Object> T execute(Function<Connection, T> work) {
    Endpoints explicitEndpoints = endpoints();
    List<String> all =
        Stream.concat(explicitEndpoints.addresses().stream(), fallbacks.stream())
            .distinct()
            .toList();
    for (int i = 0; ; i++) {
      String address = all.get(i);
      Connection connection;
      try {
        connection = translateErrors(address, () -> connect(address, explicitEndpoints));
      } catch (TrimaranException e) {
        if (!(e instanceof Unreachable) || i == all.size() - 1) {
          throw e;
        }
        continue;
      }
      return translateErrors(
          address,
          () -> {
            try (connection) {
              return work.apply(connection);
            } catch (JedisConnectionException e) {
              throw connectionLost(address, e);
            }
          });
    }
  }

  private <T extends @Nullable Object> T translateErrors(String address, Supplier<T> work) {
    try {
      return work.get();
    } catch (JedisAccessControlException e) {
      throw denied(String.valueOf(e.getMessage()));
    } catch (JedisDataException e) {
      String text = String.valueOf(e.getMessage());
      throw text.startsWith("ERR this port requires TLS")
          ? TransportErrors.tlsRequired(address)
          : rejected(text);
    } catch (JedisConnectionException e) {
      throw TransportErrors.of(List.of(address), credentials(), e)
          .orElseGet(() -> unreachable(address, e));
    }
  }

  private Connection connect(String address, Endpoints explicitEndpoints) {
    DefaultJedisClientConfig config =
        ClientConfigs.jedis(credentials())
            .timeoutMillis((int) timeout.toMillis())
            .database(database == null ? explicitEndpoints.database().orElse(0) : database)
            .clientName("trimaran-cli")
            .build();
    return new Connection(HostAndPort.from(address), config);
  }

  private TrimaranException denied(String text) {
    return TrimaranException.denied("DENIED", text, lookup().deniedHint(credentials()));
  }

  private TrimaranException rejected(String text) {
    if (text.contains("may or may not last")) {
      return TrimaranException.outcomeUnknown(
          "INDEFINITE", text, "check whether the write was applied before you retry it");
    }
    boolean denied =
        text.startsWith("NOAUTH") || text.startsWith("WRONGPASS") || text.startsWith("NOPERM");
    return denied ? denied(text) : TrimaranException.failed("REFUSED", text, "");
  }

  /**
   * Returns the error for a connection that was lost after the request was sent. In that case, the
   * cache may have executed the request.
   */
  private static TrimaranException connectionLost(
      String address, JedisConnectionException failure) {
    return TrimaranException.outcomeUnknown(
        "INDEFINITE",
        "no reply from the cache at "
            + address
            + " ("
            + Failures.reason(failure)
            + "); a write may or may not have happened",
        "check whether a write was applied before you retry it; for a blocking command, increase"
            + " --timeout");
  }

  private static TrimaranException unreachable(String address, JedisConnectionException failure) {
    if (String.valueOf(failure.getMessage()).startsWith("Unknown reply")) {
      return Service.CACHE.wrongProtocolError(address);
    }
    // Jedis reports the failure to connect to each address of the host as a suppressed exception.
    Throwable cause = failure.getSuppressed().length > 0 ? failure.getSuppressed()[0] : failure;
    return TrimaranException.unreachable(
        "cannot connect to the cache at " + address + ": " + Failures.reason(cause),
        TransportErrors.isHangUp(cause)
            ? Service.CACHE.portHint()
            : "check the nodes with trimaran ps, start a cluster with trimaran up, or select"
                + " another cluster with --endpoint");
  }
}
