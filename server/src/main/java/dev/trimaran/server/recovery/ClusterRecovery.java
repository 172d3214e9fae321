package dev.trimaran.server.recovery;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.World;
import dev.trimaran.io.SystemClock;
import dev.trimaran.io.SystemRandomness;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.io.loop.ThreadLoops;
import dev.trimaran.raft.kv.machine.RevisionBump;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.StoredLog;
import dev.trimaran.raft.node.startup.StoredGroups;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.DataDirectory;
import dev.trimaran.server.host.OfflineGroup;
import dev.trimaran.server.identity.ClusterFile;
import dev.trimaran.server.identity.IdentityResolver;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a stopped node the only member of its cluster, in all of its Raft groups. */
public final class ClusterRecovery {

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  private final ServerConfig config;
  private final ServerTls tls;
  private final Path directory;
  private final World world;
  private final RevisionBump revisionBump;

  private ClusterRecovery(
      ServerConfig config, ServerTls tls, FileDisk disk, RevisionBump revisionBump) {
    this.config = config;
    this.tls = tls;
    this.revisionBump = revisionBump;
    this.directory = config.member().dataDir();
    this.world =
        new World(
            new SystemClock(),
            new SystemRandomness(),
            disk,
            new NoNetwork(),
            new ThreadLoops("recovery"));
  }

  /**
   * Implements {@code --recover}.
   *
   * @param confirmed whether to recover. Otherwise this method only reports and checks.
   * @param revisionBump how to raise the store's revision
   * @param out receives the lines of the report, before anything is changed
   * @throws IOException if the node cannot or must not be recovered; the message suggests a remedy
   */
  public static void run(
      ServerConfig config, boolean confirmed, RevisionBump revisionBump, Consumer<String> out)
      throws IOException {
    Path directory = config.member().dataDir();
    if (!Files.isDirectory(directory)) {
      throw new IOException(
          "the data directory " + directory + " does not exist; check --data-dir");
    }
    try (FileDisk disk = FileDisk.open(directory, "recovery")) {
      ClusterRecovery recovery =
          new ClusterRecovery(config, ServerTls.load(config), disk, revisionBump);
      RecoveryReport report =
          recovery
              .inspect()
              .orElseThrow(() ->
                  new IOException(
                      "the data directory "
                          + directory
                          + " holds no Raft log. Check --data-dir. If no node has survived, restore"
                          + " a backup with 'trimaran server --restore'"));
      report.lines().forEach(out);
      recovery.requireNoMajority(report);
      if (confirmed) {
        recovery.write(report);
        Marker.unfinished(directory).delete();
      }
    }
  }

  /**
   * Prepares the data directory for the start of a server.
   *
   * <p>With {@code --force-new-cluster}, the node is recovered first. That happens only once until
   * a start without the flag, because the flag tends to stay in a unit file, where every restart
   * would remove the members that have been added since.
   *
   * @throws IOException if a recovery was interrupted, or if a forced recovery fails
   */
  public static void beforeStart(ServerConfig config, ServerTls tls, boolean forceNewCluster)
      throws IOException {
    Path directory = config.member().dataDir();
    Marker unfinished = Marker.unfinished(directory);
    Marker forced = Marker.forced(directory);
    if (!forceNewCluster && unfinished.exists()) {
      throw new IOException(
          "a recovery of the data directory "
              + directory
              + " was interrupted. Run the same command with --recover --yes to finish it");
    } else if (!forceNewCluster && !forced.exists()) {
      return;
    }
    try (FileDisk disk = FileDisk.open(directory, "recovery")) {
      if (!forceNewCluster) {
        forced.delete();
      } else if (forced.exists() && !unfinished.exists()) {
        LOG.warn(
            "--force-new-cluster is ignored, because the previous start had it too. Remove the"
                + " flag. To recover this node again, run 'trimaran server --recover'");
      } else {
        new ClusterRecovery(config, tls, disk, RevisionBump.at(Instant.now())).force();
        forced.create();
        unfinished.delete();
      }
    }
  }

  private void force() throws IOException {
    RecoveryReport report = inspect().orElse(null);
    if (report == null) {
      LOG.warn("--force-new-cluster has no effect, because {} holds no Raft log", directory);
      return;
    }
    report.lines().stream().filter(line -> !line.isEmpty()).forEach(line -> LOG.warn("{}", line));
    requireNoMajority(report);
    // The flag gives nobody time to read the warnings. An interrupted recovery was already
    // accepted.
    if (!report.incompleteGroups().isEmpty() && !Marker.unfinished(directory).exists()) {
      throw new IOException(
          ("--force-new-cluster is rejected, because this node has none or only part of the data of"
                  + " these groups: %s. Recover another node instead. To accept the loss, run"
                  + " 'trimaran server --recover --yes', and start without --force-new-cluster")
              .formatted(String.join(", ", report.incompleteGroups())));
    }
    write(report);
    LOG.warn(
        "{} is now the only member of its cluster; remove --force-new-cluster before the next start",
        report.node().name());
  }

  /** Reads all groups, so that a damaged group is found before another group is changed. */
  private Optional<RecoveryReport> inspect() throws IOException {
    DataDirectory.requireComplete(directory);
    NodeIdentity node = new IdentityResolver(config, tls, world.disk()).existing().orElse(null);
    if (node == null) {
      return Optional.empty();
    }
    Map<OfflineGroup, StoredLog> logs = new EnumMap<>(OfflineGroup.class);
    for (OfflineGroup group : OfflineGroup.values()) {
      // A listed group without files would otherwise wait for its first voters, which are gone.
      if (node.list().group(group.id()).isPresent()
          || StoredGroups.owner(world.disk(), group.id()).isPresent()) {
        logs.put(group, RaftGroups.inspect(world, group.config(node)));
      }
    }
    if (logs.values().stream().allMatch(log -> log.lastIndex() == 0)) {
      return Optional.empty();
    }
    boolean wasRemoved =
        new ClusterFile(directory).isRemoved()
            || node.member().state() == ClusterMember.State.REMOVED;
    String cacheLoss =
        logs.containsKey(OfflineGroup.CACHE) ? CacheLoss.describe(config.cache().directory()) : "";
    return Optional.of(
        new RecoveryReport(
            node,
            logs,
            RunningPeers.ask(node, config, tls),
            cacheLoss,
            setAside(),
            wasRemoved,
            revisionBump));
  }

  private List<Path> setAside() throws IOException {
    try (Stream<Path> found =
        Files.find(
            directory.toRealPath(),
            2,
            (path, attributes) -> attributes.isDirectory() && path.endsWith("damaged"))) {
      return found.filter(ClusterRecovery::hasFiles).sorted().toList();
    }
  }

  private static boolean hasFiles(Path root) {
    try (Stream<Path> files = Files.walk(root)) {
      return files.anyMatch(Files::isRegularFile);
    } catch (IOException e) {
      return true;
    }
  }

  private void requireNoMajority(RecoveryReport report) throws IOException {
    if (!report.peers().haveMajority()) {
      return;
    }
    String instead =
        Marker.unfinished(directory).exists() || report.wasRemoved()
            ? "Replace this node with 'trimaran member' and an empty data directory."
            : "Start this node normally.";
    throw new IOException(
        ("the cluster has not lost its majority, because these members are running: %s. A recovery"
                + " would split it into two clusters. %s If the running members have lost their"
                + " data, stop them and run the recovery again")
            .formatted(String.join(", ", report.peers().names()), instead));
  }

  /** Makes all changes, and leaves the marker for the caller to delete. */
  private void write(RecoveryReport report) throws IOException {
    NodeIdentity node = report.node();
    Marker.unfinished(directory).create();
    for (OfflineGroup group : report.logs().keySet()) {
      try {
        RaftGroups.recover(world, group.config(node), group.recoveryCommands(node, revisionBump))
            .join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
      }
    }
    ClusterFile file = new ClusterFile(directory);
    file.write(node.withList(recoveredList(node, report.peers().list())));
    file.setRemoved(false);
  }

  /**
   * Returns the survivor's list with all other members removed. A running peer may know more
   * members, which are removed as well. The survivor itself may have been removed, if it holds the
   * last replica of the data.
   */
  private static MemberList recoveredList(NodeIdentity node, MemberList newest) {
    MemberList own = node.list();
    List<ClusterMember> members =
        Stream.concat(
                own.members().stream(),
                newest.members().stream().filter(member -> own.member(member.id()).isEmpty()))
            .map(member ->
                member.id().equals(node.self())
                    ? member.withState(ClusterMember.State.VOTER)
                    : member)
            .toList();
    return new MemberList(newest.version(), own.changedAt(), members, own.groups())
        .recoveredBy(node.self());
  }

  /** The network of a node that is not running. */
  private static final class NoNetwork implements Network {

    @Override
    public void open(Receiver receiver) {}

    @Override
    public boolean send(NodeId to, ByteBuffer... parts) {
      return false;
    }

    @Override
    public void close() {}
  }
}
