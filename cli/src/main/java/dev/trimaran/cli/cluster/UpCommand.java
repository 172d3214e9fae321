package dev.trimaran.cli.cluster;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.FlagChange;
import dev.trimaran.operations.local.LayoutRequest;
import dev.trimaran.operations.local.LocalCluster;
import dev.trimaran.operations.local.RingRequest;
import dev.trimaran.operations.local.SecurityRequest;
import dev.trimaran.operations.local.UpOptions;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran up}. */
@Command(
    name = "up",
    description = {
      "Starts a local cluster and waits until all nodes are ready.",
      "Each node runs as a background process. If the directory already contains a"
          + " cluster, only the nodes that are not running are started. If --nodes differs"
          + " from the size of that cluster, nodes are added or removed while the cluster"
          + " keeps serving requests.",
      "Each node serves the dashboard on 127.0.0.1, at its key-value port + 4691"
          + " (normally 7070), if that port is free. In the cluster directory, n1/data and"
          + " n1/server.log are the data and the log of node 1. If a new cluster fails to"
          + " start, its files are deleted, except for the logs.",
      "To set each node's heap size, run TRIMARAN_JAVA_OPTS=-Xmx512m trimaran up."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran up",
      "  trimaran up --secure",
      "  trimaran up --nodes 5",
      "  trimaran up --nodes 5 --cache-shards 256 --dir ./five --port-base 12379",
      "  trimaran up -- --election-timeout-ms 500",
      "  trimaran up --reset-flags"
    })
public final class UpCommand extends ConsoleCommand {

  /** The port that disables a system. It is boxed, so that an omitted port stays null. */
  private static final Integer DISABLED = 0;

  @Mixin private final DirectoryOption directory = new DirectoryOption();

  @Mixin private final Confirmation confirmation = new Confirmation();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Number of nodes, from 1 to 9 (default: 3, or the size of the existing cluster)."
              + " A smaller number removes the newest nodes and deletes their data directories,"
              + " after a confirmation. To grow a single node, up restarts it once, which turns"
              + " its standalone cache into a cache cluster.")
  @Nullable Integer nodes;

  @Option(
      names = "--port-base",
      paramLabel = "P",
      description =
          "Port on which node 1 serves the key-value store (default: 2379). Node 1 uses P+1 to"
              + " communicate with its peers. Each subsequent node adds 10 to every port, as"
              + " in 2379, 2389, 2399.")
  @Nullable Integer portBase;

  @Option(
      names = "--cache-port",
      paramLabel = "P",
      description = "Cache port of node 1 (default: --port-base + 4000, normally 6379).")
  @Nullable Integer cachePort;

  @Option(names = "--no-cache", description = "Do not run the cache.")
  boolean noCache;

  @Option(
      names = "--events-port",
      paramLabel = "P",
      description =
          "Event store port of node 1 (default: 2113, shifted by as much as --port-base differs"
              + " from 2379).")
  @Nullable Integer eventsPort;

  @Option(names = "--no-events", description = "Do not run the event store.")
  boolean noEvents;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description =
          "PEM file with the certificates to trust if the event store uses TLS (default: the"
              + " certificate passed to the nodes with --events-tls-cert).")
  @Nullable Path authority;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description =
          "Address that all nodes listen on (default: 127.0.0.1). An address that other"
              + " machines can reach needs --secure or --insecure.")
  @Nullable String host;

  @Option(
      names = "--insecure",
      description =
          "Allow a --host address that other machines can reach, without --secure. Connections are"
              + " neither encrypted nor authenticated, so use this only on a trusted network.")
  boolean insecure;

  @Option(
      names = "--chaos",
      description =
          "Allow 'trimaran fault' to inject network faults and the dashboard to inject any"
              + " fault, until the cluster is stopped with 'trimaran down'.")
  boolean chaos;

  @Option(
      names = "--timeout",
      converter = Converters.Wait.class,
      paramLabel = "SECONDS",
      description =
          "Time to wait until all nodes are ready, in seconds (default: 60, and longer while data"
              + " is being copied between the nodes).")
  @Nullable Duration timeout;

  @Option(
      names = {"--cache-shards", "--cache-vnodes"},
      paramLabel = "N",
      description =
          "Number of shards of the cache: 1 or 256. With 1, one node serves all keys and"
              + " another node holds a replica. With 256, the keys are sharded across all nodes."
              + " The default is 1, except that --nodes 1 runs a standalone cache. The option"
              + " applies only to a new cluster; later, use trimaran ring shard.")
  @Nullable Integer shards;

  @Option(
      names = "--cache-cluster-port",
      paramLabel = "P",
      description =
          "Port of node 1 for Redis Cluster clients (default: 7001, shifted by as much as"
              + " --port-base differs from 2379). Port P+1 is used between the cache nodes. You"
              + " can change the port while all nodes are stopped.")
  @Nullable Integer clusterPort;

  @Option(
      names = "--secure",
      description =
          "Require TLS, a client certificate and authentication on every port. The"
              + " certificates and random passwords are created in the cluster directory, where"
              + " the other subcommands find them. An existing cluster must be stopped first, and"
              + " keeps its data. The cluster stays secure on later starts.")
  boolean secure;

  @Option(
      names = "--reset-flags",
      description =
          "Drop the saved server flags, and use only the flags after --. All nodes must be stopped.")
  boolean resetFlags;

  @Parameters(
      paramLabel = "SERVER_FLAG",
      arity = "0..*",
      description =
          "Flags to pass to each node that is started. Put them after --. They are saved"
              + " for later starts, and replace saved flags of the same name. To change a flag on"
              + " all nodes, run down first. New nodes inherit the flags that all nodes were"
              + " given. Flags that permit a loss of data, such as --force-new-cluster, apply to"
              + " one start only. See trimaran server --help.")
  List<String> serverFlags = List.of();

  @Override
  public void run() throws IOException, InterruptedException {
    ServerFlags.requireFlags(
        serverFlags,
        "use trimaran up --nodes 3 to start three nodes, and put server flags after --");
    if ((noCache && cachePort != null) || (noEvents && eventsPort != null)) {
      throw TrimaranException.usage(
          "a port is specified for a service that --no-cache or --no-events disables",
          "remove one of the two options");
    }
    var options =
        new UpOptions(
            new LayoutRequest(
                nodes,
                host,
                portBase,
                noCache ? DISABLED : cachePort,
                noEvents ? DISABLED : eventsPort),
            new RingRequest(shards, clusterPort),
            new SecurityRequest(
                secure,
                insecure,
                authority,
                () -> System.getenv().getOrDefault("TRIMARAN_KV_PASSWORD", "")),
            new FlagChange(ServerFlags.parse(serverFlags), resetFlags),
            chaos,
            timeout == null ? UpOptions.DEFAULT.timeout() : timeout,
            timeout == null);
    long begin = System.nanoTime();
    try (var progress = new ProgressLine(output())) {
      LocalCluster.Ready ready =
          new LocalCluster(directory.path, progress)
              .up(options, loss -> confirmation.require(console(), loss));
      double seconds = (System.nanoTime() - begin) / 1e9;
      ClusterDirectory cluster = directory.open();
      Layout layout = cluster.requireMembers();
      if (shards != null && shards != layout.ring().shards()) {
        output()
            .note(
                "note: the cache stays sharded, because --cache-shards applies only to a new cluster");
      }
      new UpSummary(cluster, layout, ready, seconds).report(output());
    }
  }
}
