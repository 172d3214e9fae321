package dev.trimaran.cli.cluster;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.Layout;
import dev.trimaran.client.local.Layout.Member;
import dev.trimaran.client.local.NodeProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran up}. */
@Command(
    name = "up",
    description = {
      "Starts a local cluster and waits until all nodes are ready.",
      "Each node runs as a background process. If the directory already contains a cluster, only"
          + " the nodes that are not running are started. If --nodes differs from the size of that"
          + " cluster, nodes are added or removed while the cluster keeps serving requests."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran up",
      "  trimaran up --secure",
      "  trimaran up --nodes 5",
      "  trimaran up --nodes 5 --cache-vnodes 256 --dir ./five --port-base 12379",
      "  trimaran up -- --election-timeout-ms 500",
      "  trimaran up --reset-flags"
    },
    mixinStandardHelpOptions = true)
public final class UpCommand implements Callable<Integer> {

  private final Console console;

  @Mixin private final DirectoryOption directory = new DirectoryOption();
  @Mixin private final RingOptions ring = new RingOptions();
  @Mixin private final SecureOption secure = new SecureOption();
  @Mixin private final FlagOptions flags = new FlagOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();
  @Mixin private final OutputOptions output = new OutputOptions();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Number of nodes, from 1 to 9 (default: 3, or the size of the existing cluster). A"
              + " smaller number removes the newest nodes and deletes their data directories, after"
              + " a confirmation.")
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
      description = "Address that all nodes listen on (default: 127.0.0.1).")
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
          "Allow 'trimaran fault' and the dashboard to inject faults, until the cluster is"
              + " stopped with 'trimaran down'.")
  boolean chaos;

  @Option(
      names = "--timeout",
      converter = Converters.Wait.class,
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "Time to wait until all nodes are ready, in seconds (default: 60).")
  Duration timeout = Duration.ofSeconds(60);

  public UpCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Spawner.requireFlags(
        flags.words,
        "use trimaran up --nodes 3 to start three nodes, and put server flags after --");
    ring.check(flags.given().words());
    if (nodes != null) {
      Layout.requireNodeCount(nodes);
    }
    if ((noCache && cachePort != null) || (noEvents && eventsPort != null)) {
      throw TrimaranException.usage(
          "a port is specified for a service that --no-cache or --no-events disables",
          "remove one of the two options");
    }
    Output printer = output.on(console);
    WritableDirectory cluster = directory.open();
    cluster.requireRestored();
    if (secure.appliesTo(cluster)) {
      secure.check(insecure, authority != null, flags.given().words());
    } else {
      secure.requireNeverSecured(cluster);
    }
    try (FileChannel _ = cluster.lock()) {
      start(cluster, printer);
    }
    return ExitCode.OK.number();
  }

  private void start(WritableDirectory cluster, Output printer)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    Optional<Layout> existing = cluster.layout().map(_ -> cluster.requireMembers());
    Layout stored = layout(existing);
    int size = nodes == null ? stored.raftNodes().size() : nodes;
    secure.requireConvertible(cluster, isDown(cluster, stored));
    confirmRemovals(stored, size);
    if (size > 1 && stored.hasLoneStandaloneCache() && isRunning(cluster, stored.member(1))) {
      stopToShareCache(cluster, stored, printer);
    }
    boolean isDown = isDown(cluster, stored);
    Layout layout = ring.applyTo(stored, isDown, size);
    List<Member> stopped =
        layout.members().stream().filter(member -> !isRunning(cluster, member)).toList();
    PortCheck.requireFree(layout, stopped);
    if (chaos) {
      PortCheck.requireDashboards(layout, stopped);
    }
    SavedFlags saved = SavedFlags.read(cluster, layout.members());
    SavedFlags next =
        flags.applyTo(
            saved,
            stopped,
            size > layout.raftNodes().size(),
            output.isText() ? printer::note : _ -> {});
    List<Member> newMembers =
        layout.members().stream()
            .filter(member -> existing.isEmpty() && !Files.exists(cluster.data(member)))
            .toList();
    Optional<Path> transport = cluster.eventsAuthority();
    configure(cluster, layout, next, isDown, printer);
    Member first = layout.members().getFirst();
    boolean hasDashboard = stopped.contains(first) == PortCheck.isFree(layout.dashboardPort(first));
    Map<Member, Process> started = spawn(cluster, layout, stopped, next, printer);

    Readiness.Leader leader;
    try {
      leader = new Readiness(cluster, layout, started).await(timeout);
    } catch (TrimaranException e) {
      if (!e.code().equals(Readiness.NODE_EXITED)) {
        throw e;
      }
      if (existing.isEmpty()) {
        rollBack(cluster, started, newMembers);
        saved.write(cluster);
      } else if (!next.equals(saved)) {
        // A mistyped flag must not fail every later start, and no node may run with unsaved flags.
        for (Member member : stopped) {
          Resize.stop(cluster, member, timeout);
        }
        saved.write(cluster);
        cluster.write(layout, transport, secure.appliesTo(cluster));
        throw e.withHint(e.hint() + "; the new server flags were not saved");
      }
      throw e;
    }
    if (nodes != null && size != cluster.requireLayout().raftNodes().size()) {
      started.putAll(resize(cluster, size, printer));
      leader = new Readiness(cluster, cluster.requireLayout(), started).await(timeout);
    }
    secure.complete(cluster, existing.isPresent(), timeout, printer);
    double seconds = (System.nanoTime() - begin) / 1e9;
    List<String> names = started.keySet().stream().map(Member::name).toList();
    new UpSummary(cluster, cluster.requireMembers(), names, leader, seconds, hasDashboard)
        .report(printer);
  }

  private static Map<Member, Process> spawn(
      WritableDirectory cluster,
      Layout layout,
      List<Member> members,
      SavedFlags flags,
      Output printer)
      throws IOException {
    Map<Member, Process> started = new LinkedHashMap<>();
    for (Member member : members) {
      printer.progress("starting " + member.name() + " ...");
      started.put(member, new Spawner(cluster, layout, flags.of(member).words()).start(member));
    }
    return started;
  }

  /** Writes the files of the cluster directory from which the nodes are started. */
  private void configure(
      WritableDirectory cluster, Layout layout, SavedFlags next, boolean isDown, Output printer)
      throws IOException {
    if (chaos && !isDown) {
      requireChaos(cluster);
    }
    boolean isSecure = secure.appliesTo(cluster);
    if (isSecure) {
      next.nodes().values().forEach(each -> LocalSecurity.requireNoReservedFlag(each.words()));
    }
    Optional<Path> events = events(cluster, layout, next.of(layout.members().getFirst()), isDown);
    // The flags and the layout come first, so that no start after an interruption is less
    // protected.
    next.write(cluster);
    cluster.write(layout, events, isSecure);
    if (isSecure) {
      secure.prepare(cluster, layout, isDown, printer);
    }
    if (isDown) {
      WritableDirectory.setMark(cluster.chaosMark(), chaos);
    }
  }

  /**
   * Stops the only node, because its standalone cache becomes a cache cluster only at startup. The
   * node is restarted with the options that it had.
   */
  private void stopToShareCache(WritableDirectory cluster, Layout layout, Output printer)
      throws IOException, InterruptedException {
    // Check the ports first, so that the node keeps running if the cluster cannot grow.
    Layout grown = ring.applyTo(layout, true, 2).withRaftNodes(List.of(1, 2));
    PortCheck.requireFree(grown, List.of(grown.member(2)));
    chaos |= cluster.isChaosAllowed();
    if (output.isText()) {
      printer.note("restarting n1 to turn its standalone cache into a cache cluster");
    }
    Resize.stop(cluster, layout.member(1), timeout);
  }

  /** Adds or removes nodes of the running cluster, and returns the nodes that were started. */
  private Map<Member, Process> resize(WritableDirectory cluster, int size, Output printer)
      throws IOException, InterruptedException {
    Consumer<String> progress = output.isText() ? printer::note : _ -> {};
    return new Resize(cluster, progress, timeout).to(size, flags.given());
  }

  /** Asks before shrinking, because a command meant for a new cluster may meet an existing one. */
  private void confirmRemovals(Layout layout, int size) {
    List<String> removed = layout.raftMembers().stream().skip(size).map(Member::name).toList();
    if (!removed.isEmpty()) {
      confirmation.require(
          console,
          "The cluster in %s has %s nodes. %s will be removed, and their data directories deleted."
              .formatted(directory.path, layout.raftNodes().size(), String.join(", ", removed)));
    }
  }

  private static void requireChaos(WritableDirectory cluster) throws IOException {
    if (!cluster.isChaosAllowed()) {
      throw TrimaranException.wrongState(
          "OTHER_LAYOUT",
          "nodes of this cluster are already running without --chaos",
          "stop the nodes with trimaran down, then run this command again");
    }
  }

  private static boolean isDown(WritableDirectory cluster, Layout layout) {
    return layout.members().stream().noneMatch(member -> isRunning(cluster, member));
  }

  private static boolean isRunning(WritableDirectory cluster, Member member) {
    return cluster.process(member).state() == NodeProcess.State.RUNNING;
  }

  /**
   * Rolls back a new cluster that failed to start, so that the next attempt can use different
   * options. The logs are kept.
   */
  private static void rollBack(
      WritableDirectory cluster, Map<Member, Process> started, List<Member> newMembers)
      throws IOException {
    started.values().forEach(Process::destroyForcibly);
    for (Map.Entry<Member, Process> node : started.entrySet()) {
      node.getValue().onExit().join();
      cluster.process(node.getKey()).deletePidFile();
    }
    for (Member member : newMembers) {
      cluster.clear(member);
    }
    cluster.deleteLayout();
  }

  /**
   * Returns the transport (plaintext or TLS) of the event store. If the flags of this command do
   * not specify a transport, the saved transport is used.
   */
  private Optional<Path> events(
      WritableDirectory cluster, Layout layout, ServerFlags node, boolean isDown) {
    Optional<Path> saved = cluster.eventsAuthority();
    boolean mayUseTls =
        layout.eventsPort() != 0 && (mayEnableTls(node) || (!isDown && saved.isPresent()));
    if (authority != null && !mayUseTls) {
      throw TrimaranException.usage(
          "--tls-ca is specified, but the nodes run no event store with TLS",
          "omit --tls-ca, or pass --events-tls-cert and --events-tls-key after --");
    }
    if (authority != null) {
      return Optional.of(authority);
    }
    return Spawner.flagValue(flags.given().words(), "--events-tls-cert")
        .filter(certificate -> !certificate.isEmpty())
        .map(Path::of)
        .or(() -> mayUseTls && !(flags.isReset && isDown) ? saved : Optional.empty());
  }

  private static boolean mayEnableTls(ServerFlags node) {
    return Stream.of("--events-tls-cert", "--tls-cert", "--auto-tls", "--config")
        .anyMatch(flag -> node.isSet(flag) || System.getenv(ServerFlags.variable(flag)) != null);
  }

  /**
   * Returns the existing layout, or a new layout if there is none. Fails if the flags contradict
   * the existing layout.
   */
  private Layout layout(Optional<Layout> existing) {
    if (existing.isEmpty()) {
      int base = portBase == null ? Layout.DEFAULT_PORT_BASE : portBase;
      int cache = cachePort == null ? Layout.cachePort(base) : cachePort;
      int events = eventsPort == null ? Layout.eventsPort(base) : eventsPort;
      Layout layout =
          new Layout(
              nodes == null ? 3 : nodes,
              host == null ? "127.0.0.1" : host,
              base,
              noCache ? 0 : cache,
              noEvents ? 0 : events);
      requireLoopback(layout);
      return layout;
    }
    Layout layout = existing.get();
    List<String> conflicts = new ArrayList<>();
    if (portBase != null && portBase != layout.portBase()) {
      conflicts.add("--port-base " + layout.portBase());
    }
    if ((noCache && layout.cachePort() != 0)
        || (cachePort != null && cachePort != layout.cachePort())) {
      conflicts.add("--cache-port " + layout.cachePort());
    }
    if ((noEvents && layout.eventsPort() != 0)
        || (eventsPort != null && eventsPort != layout.eventsPort())) {
      conflicts.add("--events-port " + layout.eventsPort());
    }
    if (host != null && !host.equals(layout.host())) {
      conflicts.add("--host " + layout.host());
    }
    if (!conflicts.isEmpty()) {
      throw TrimaranException.wrongState(
          "OTHER_LAYOUT",
          directory.path + " already contains a cluster with " + String.join(" ", conflicts),
          "omit these flags to start that cluster, or choose another --dir");
    }
    return layout;
  }

  private void requireLoopback(Layout layout) {
    try {
      boolean isLoopback = InetAddress.getByName(layout.host()).isLoopbackAddress();
      if (!isLoopback && !insecure && !secure.isRequested) {
        throw TrimaranException.invalid(
            "NOT_LOOPBACK",
            "--host "
                + layout.host()
                + " would allow other machines to connect without encryption or authentication",
            "add --secure, omit --host, or add --insecure if the network is private and trusted");
      }
    } catch (IOException e) {
      throw TrimaranException.invalid(
          "BAD_HOST",
          "--host " + layout.host() + " is not an address of this machine: " + e.getMessage(),
          "specify an address of this machine, such as --host 127.0.0.1");
    }
  }
}
