package dev.trimaran.operations.local;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.format.CacheShape;
import dev.trimaran.operations.local.directory.SavedFlags;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.fault.ProcessFaults;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.layout.NodeProcess;
import dev.trimaran.operations.local.process.PortCheck;
import dev.trimaran.operations.local.process.Readiness;
import dev.trimaran.operations.local.process.Spawner;
import dev.trimaran.operations.local.security.LocalSecurity;
import dev.trimaran.operations.local.security.LoginSetup;
import dev.trimaran.operations.model.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One call of {@link LocalCluster#up}. The caller holds the directory's lock. */
final class ClusterStart {

  private final WritableDirectory cluster;
  private final UpOptions options;
  private final ProgressListener progress;
  private final Resize resize;
  private final boolean isNew;
  private final Map<Member, Process> started = new LinkedHashMap<>();
  private boolean chaos;

  ClusterStart(WritableDirectory cluster, UpOptions options, ProgressListener progress) {
    this.cluster = cluster;
    this.options = options;
    this.progress = progress;
    this.resize = new Resize(cluster, progress, options);
    this.isNew = cluster.layout().isEmpty();
    this.chaos = options.chaos();
  }

  LocalCluster.Ready run(Consumer<String> confirmation) throws IOException, InterruptedException {
    Layout stored = isNew ? options.layout().create() : cluster.requireMembers();
    if (isNew) {
      options.security().requireLoopback(stored);
    } else {
      options.layout().requireCompatible(stored, cluster.path());
    }
    Integer nodes = options.layout().nodes();
    int size = nodes == null ? stored.raftNodes().size() : nodes;
    options.security().requireConvertible(cluster, isDown(stored));
    confirmRemovals(stored, size, confirmation);
    if (size > 1 && stored.hasLoneStandaloneCache() && cluster.isRunning(stored.member(1))) {
      stopToShareCache(stored);
    }
    boolean isDown = isDown(stored);
    Layout layout = ring(stored, isDown).applyTo(stored, isDown, size);
    Member first = layout.members().getFirst();
    boolean hasDashboard =
        cluster.isRunning(first) != PortCheck.isFree(layout.dashboardPort(first));
    Readiness.Leader leader = startStoppedNodes(layout, isDown, size > layout.raftNodes().size());
    if (nodes != null && size != cluster.requireLayout().raftNodes().size()) {
      started.putAll(resize.to(size));
      leader = new Readiness(cluster, cluster.requireLayout(), started).await(resize.limit());
    }
    LoginSetup.complete(cluster, !isNew, options.timeout(), progress);
    List<String> names = started.keySet().stream().map(Member::name).toList();
    return new LocalCluster.Ready(names, leader.name(), leader.term(), hasDashboard);
  }

  /** At the first start after a restore, the default is the restored number of shards. */
  private RingRequest ring(Layout stored, boolean isDown) throws IOException {
    RingRequest given = options.ring();
    CacheShape restored =
        isDown && !isNew && !stored.hasRing()
            ? CacheShape.restoredIn(cluster.data(stored.member(1))).orElse(null)
            : null;
    if (restored == null) {
      return given;
    }
    int shards = Objects.requireNonNullElse(given.shards(), restored.shards());
    String factor = Integer.toString(restored.factor());
    if (shards != restored.shards()
        || !options.flags().given().value("--cache-copies").orElse(factor).equals(factor)) {
      progress.note(
          "note: the cache was restored with "
              + restored
              + ", but the given flags take precedence");
    }
    return new RingRequest(shards, given.clusterPort());
  }

  /** Starts the nodes and waits for them. If a node exits, undoes the changes to the directory. */
  private Readiness.Leader startStoppedNodes(Layout layout, boolean isDown, boolean grows)
      throws IOException, InterruptedException {
    List<Member> stopped =
        layout.members().stream().filter(member -> !cluster.isRunning(member)).toList();
    PortCheck.requireFree(layout, stopped);
    if (chaos) {
      PortCheck.requireDashboards(layout, stopped);
    }
    SavedFlags saved = SavedFlags.read(cluster, layout.members());
    SavedFlags next = options.flags().applyTo(saved, stopped, grows, progress::info);
    List<Member> newMembers =
        layout.members().stream().filter(member -> !Files.exists(cluster.data(member))).toList();
    Optional<Path> savedAuthority = cluster.eventsAuthority();
    configure(layout, next, isDown);
    // Only a start that is accepted ends the faults. One of them may have ended in the meantime.
    endKillFaults(layout);
    spawn(layout, stopped.stream().filter(member -> !cluster.isRunning(member)).toList(), next);
    var readiness = new Readiness(cluster, layout, started);
    try {
      return readiness.await(resize.limit());
    } catch (TrimaranException e) {
      if (!readiness.hasSeenExit()) {
        throw e;
      }
      if (isNew) {
        rollBack(newMembers);
        saved.write(cluster);
      } else if (!next.equals(saved)) {
        // A mistyped flag must not fail every later start, and no node may run with unsaved flags.
        for (Member member : stopped) {
          Resize.stop(cluster, member, options.timeout());
        }
        saved.write(cluster);
        cluster.write(layout, savedAuthority, options.security().appliesTo(cluster));
        throw e.withHint(e.hint() + "; the new server flags were not saved");
      }
      throw e;
    }
  }

  /** Cancels the pending restarts of killed nodes, which would compete with this start. */
  private void endKillFaults(Layout layout) throws IOException, InterruptedException {
    List<Member> dead =
        layout.members().stream()
            .filter(member -> cluster.process(member).state() == NodeProcess.State.DEAD)
            .toList();
    if (!dead.isEmpty()) {
      ProcessFaults.endFaults(cluster, dead);
    }
  }

  private boolean isDown(Layout layout) {
    return layout.members().stream().noneMatch(cluster::isRunning);
  }

  private void spawn(Layout layout, List<Member> members, SavedFlags flags) throws IOException {

    for (Member member : members) {
      progress.step("starting " + member.name() + " ...");
      started.put(member, new Spawner(cluster, layout, flags.of(member).words()).start(member));
    }
  }

  /** Writes the files of the cluster directory from which the nodes are started. */
  private void configure(Layout layout, SavedFlags next, boolean isDown) throws IOException {
    if (chaos && !isDown) {
      requireChaos();
    }
    boolean isSecure = options.security().appliesTo(cluster);
    if (isSecure) {
      next.nodes().values().forEach(each -> LocalSecurity.requireNoReservedFlag(each.words()));
    }
    Optional<Path> events = events(layout, next.of(layout.members().getFirst()), isDown);
    // The flags and the layout come first, so that no start after an interruption is less
    // protected.
    next.write(cluster);
    cluster.write(layout, events, isSecure);
    List<String> renewed =
        isSecure ? new LocalSecurity(cluster).prepare(layout, isDown) : List.of();
    if (!renewed.isEmpty()) {
      progress.note("trimaran: renewed the certificates of " + String.join(", ", renewed));
    }
    if (isDown) {
      WritableDirectory.setMark(cluster.chaosMark(), chaos);
    }
  }

  /**
   * Stops the only node, because its standalone cache becomes a cache cluster only at startup. The
   * node is restarted with the options that it had.
   */
  private void stopToShareCache(Layout layout) throws IOException, InterruptedException {
    // Check the ports first, so that the node keeps running if the cluster cannot grow.
    Layout grown = options.ring().applyTo(layout, true, 2).withRaftNodes(List.of(1, 2));
    PortCheck.requireFree(grown, List.of(grown.member(2)));
    chaos |= cluster.isChaosAllowed();
    progress.info("restarting n1 to turn its standalone cache into a cache cluster");
    Resize.stop(cluster, layout.member(1), options.timeout());
  }

  /** Asks before shrinking, because a command meant for a new cluster may meet an existing one. */
  private void confirmRemovals(Layout layout, int size, Consumer<String> confirmation) {
    List<String> removed = layout.raftMembers().stream().skip(size).map(Member::name).toList();
    if (!removed.isEmpty()) {
      confirmation.accept(
          "The cluster in %s has %s nodes. %s will be removed, and their data directories deleted."
              .formatted(cluster.path(), layout.raftNodes().size(), String.join(", ", removed)));
    }
  }

  private void requireChaos() {
    if (!cluster.isChaosAllowed()) {
      throw TrimaranException.wrongState(
          "OTHER_LAYOUT",
          "nodes of this cluster are already running without --chaos",
          "stop the nodes with trimaran down, then run this command again");
    }
  }

  /**
   * Rolls back a new cluster that failed to start, so that the next attempt can use different
   * options. The logs are kept.
   */
  private void rollBack(List<Member> newMembers) throws IOException {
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
   * Returns the certificates to trust for the event store, or empty for clear text. The saved
   * setting applies unless the options change it.
   */
  private Optional<Path> events(Layout layout, ServerFlags node, boolean isDown) {
    Path authority = options.security().authority();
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
    return options
        .flags()
        .given()
        .value("--events-tls-cert")
        .filter(certificate -> !certificate.isEmpty())
        .map(Path::of)
        .or(() -> mayUseTls && !(options.flags().isReset() && isDown) ? saved : Optional.empty());
  }

  private static boolean mayEnableTls(ServerFlags node) {
    return Stream.of("--events-tls-cert", "--tls-cert", "--auto-tls", "--config")
        .anyMatch(flag -> node.isSet(flag) || System.getenv(ServerFlags.variable(flag)) != null);
  }
}
