package dev.trimaran.cli.connection;

import dev.trimaran.cli.cluster.LocalCluster;
import dev.trimaran.cli.etcd.EtcdCall;
import dev.trimaran.cli.etcd.EtcdClient;
import dev.trimaran.cli.etcd.EtcdMessage;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.transport.Endpoints;
import dev.trimaran.cli.transport.Service;
import dev.trimaran.cli.transport.Transport;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Which cluster a command speaks to: {@code --endpoints}, else the environment's {@code
 * TRIMARAN_ENDPOINTS}, else the cluster in {@code --dir}, else port 2379 of this machine.
 */
public final class ConnectionOptions {

  private static final String VARIABLE = "TRIMARAN_ENDPOINTS";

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

  /** The endpoints, as above. */
  public List<String> endpoints() {
    if (endpoints != null) {
      return Endpoints.parse(Service.KV, String.join(",", endpoints)).addresses();
    }
    if (directory != null) {
      return LocalCluster.existingEndpoints(directory);
    }
    String variable = System.getenv(VARIABLE);
    if (variable != null && !variable.isBlank()) {
      return Endpoints.parse(Service.KV, variable).addresses();
    }
    List<String> local = LocalCluster.endpoints(LocalCluster.DEFAULT_DIRECTORY);
    return local.isEmpty() ? List.of("127.0.0.1:2379") : local;
  }

  /** Whether the endpoints are all nodes of a local cluster. */
  public boolean isLocal() {
    return !isElsewhere()
        && !LocalCluster.endpoints(directory == null ? LocalCluster.DEFAULT_DIRECTORY : directory)
            .isEmpty();
  }

  /** The caches of the cluster, where the endpoints are those of a local one. */
  public List<String> caches() {
    return isElsewhere()
        ? List.of()
        : LocalCluster.cacheEndpoints(
            directory == null ? LocalCluster.DEFAULT_DIRECTORY : directory);
  }

  /** The event stores of the cluster, where the endpoints are those of a local one. */
  public List<String> events() {
    return isElsewhere()
        ? List.of()
        : LocalCluster.eventsEndpoints(
            directory == null ? LocalCluster.DEFAULT_DIRECTORY : directory);
  }

  /** How those are spoken to. */
  public Transport eventsTransport() {
    return LocalCluster.eventsTransport(
        directory == null ? LocalCluster.DEFAULT_DIRECTORY : directory);
  }

  /** Whether the user has chosen the endpoints, rather than a directory or the default. */
  public boolean isElsewhere() {
    String variable = System.getenv(VARIABLE);
    return endpoints != null || directory == null && variable != null && !variable.isBlank();
  }

  /** How long a request may take. */
  public Duration timeout() {
    return timeout;
  }

  /** Makes one call and waits for its response; a failure becomes the error to report. */
  public EtcdMessage ask(EtcdCall call, EtcdMessage request) {
    try {
      return client().call(call, request);
    } catch (KvException e) {
      if (e.kind() != KvException.Kind.NO_ANSWER) {
        throw error(e);
      }
      throw LeaderCheck.reason(endpoints())
          .map(why -> RequestErrors.leaderless(e, why))
          .orElseGet(() -> error(e));
    }
  }

  /** For more than one call; its failures are for {@link #error}. */
  public EtcdClient client() {
    return new EtcdClient(config());
  }

  /** Where the cluster is, and how long it may take to answer. */
  public KvClientConfig config() {
    return KvClientConfig.of(endpoints()).withTimeout(timeout()).withoutWaiting();
  }

  /** What to report of a failed request. */
  public CliError error(KvException failure) {
    return RequestErrors.of(failure, endpoints());
  }
}
