package dev.trimaran.server.identity;

import dev.trimaran.base.port.Disk;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import dev.trimaran.raft.node.startup.StoredGroups;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.PeerAnswers.Answer;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a starting server's {@link NodeIdentity} in its directory, its flags or its peers' answers.
 * This class writes nothing, so a start that it rejects leaves the directory unchanged.
 */
public final class IdentityResolver {

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  /** The pause before a waiting node asks again. */
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  /** A node that keeps waiting for the same reason logs that reason once in this many attempts. */
  private static final int ATTEMPTS_PER_MESSAGE = 60;

  private final ServerConfig config;
  private final ServerTls tls;
  private final Disk disk;
  private final ClusterFile file;

  /** Creates a resolver for the locked data directory {@code disk}. */
  public IdentityResolver(ServerConfig config, ServerTls tls, Disk disk) {
    this.config = config;
    this.tls = tls;
    this.disk = disk;
    this.file = new ClusterFile(config.member().dataDir());
  }

  /**
   * Returns the identity with which to start. Blocks for as long as a new node has to wait.
   *
   * @param onWait receives the reason whenever the node has to ask again
   * @throws NodeRemovedException if the directory belongs to a removed member
   * @throws IOException if the node must not start; the message suggests a remedy
   */
  public static NodeIdentity resolve(ServerConfig config, ServerTls tls, Consumer<String> onWait)
      throws IOException {
    Path directory = config.member().dataDir();
    if (Files.notExists(directory)) {
      // Locking would create the directory, perhaps on the wrong volume.
      return ask(config, tls, onWait);
    }
    try (FileDisk disk = FileDisk.open(directory, "startup")) {
      return new IdentityResolver(config, tls, disk).resolveLocked(onWait);
    }
  }

  private NodeIdentity resolveLocked(Consumer<String> onWait) throws IOException {
    Optional<NodeIdentity> stored = file.read();
    if (stored.isPresent()) {
      return restart(stored.get(), onWait);
    }
    Optional<StorageIdentity> owner = owner();
    return owner.isPresent() ? adopt(owner.get()) : ask(config, tls, onWait);
  }

  /**
   * Returns the identity of a directory that is in use, for offline commands. Unlike {@link
   * #resolve}, this method never waits and does not reject a removed member.
   *
   * @return the identity, or empty if the directory has no Raft files
   */
  public Optional<NodeIdentity> existing() throws IOException {
    Optional<NodeIdentity> stored = file.read();
    if (stored.isPresent()) {
      return stored;
    }
    Optional<StorageIdentity> owner = owner();
    return owner.isPresent() ? Optional.of(adopt(owner.get())) : Optional.empty();
  }

  private NodeIdentity restart(NodeIdentity stored, Consumer<String> onWait) throws IOException {
    Optional<StorageIdentity> owner = owner();
    if (owner.isPresent() && !owns(stored, owner.get())) {
      throw new IOException(
          ("%s names node %s of cluster %s, but the Raft files in the same directory belong to node"
                  + " %s of cluster %s. Nothing was changed. Restore the directory from one source")
              .formatted(
                  file,
                  stored.self(),
                  stored.cluster(),
                  owner.get().node(),
                  Long.toHexString(owner.get().clusterId())));
    }
    FlagCheck check = new FlagCheck(config, stored);
    boolean isRemoved = file.isRemoved() || stored.member().state() == ClusterMember.State.REMOVED;
    // The check comes first, because a new node on a removed node's directory must fail with an
    // error.
    check.verify(askAll(config, tls, isRemoved ? List.of() : check.unlistedAddresses()));
    if (isRemoved) {
      throw new NodeRemovedException();
    }
    check.warnings().forEach(LOG::warn);
    if (file.isDamaged()) {
      LOG.warn("one copy of {} is damaged; it will be rewritten from the other copy", file);
    }
    NodeIdentity identity = stored.forMember(stored.self(), config.member().name());
    boolean hasOnlyFlags = stored.list().version() == 1 && !config.otherPeers().isEmpty();
    if (hasOnlyFlags
        && config.cluster().start() == ServerConfig.Start.REJOIN
        && !hasVoted(stored)) {
      // An earlier start without rejoin has stored the flags' view of the cluster (JoinRules, 1).
      NodeIdentity answered = ask(config, tls, onWait);
      if (!answered.isSameMember(identity)) {
        throw new IOException(
            ("an earlier start prepared %s for cluster %s, in which this node never took part, but the"
                    + " other members list this node in cluster %s. Move that directory aside, and"
                    + " start this node again with --initial-cluster-state rejoin")
                .formatted(config.member().dataDir(), identity.cluster(), answered.cluster()));
      }
      return answered;
    }
    return identity;
  }

  private boolean hasVoted(NodeIdentity identity) throws IOException {
    for (long group = 1; group < MemberList.GROUP; group++) {
      if (StoredGroups.participates(
          disk, new StorageIdentity(identity.clusterId(), group, identity.self()))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Handles Raft files without a cluster file: a directory of release 0.1.0 or 0.2.0, or one that
   * has lost both copies. The peers' list is preferred, because the members may have changed.
   */
  private NodeIdentity adopt(StorageIdentity owner) throws IOException {
    boolean isDamaged = file.isDamaged();
    if (isDamaged) {
      LOG.warn("both copies of {} are damaged; rebuilding it from the peers or the flags", file);
    }
    NodeIdentity flags = NodeIdentity.fromFlags(config);
    String name = config.member().name();
    Optional<NodeIdentity> answered =
        askAll(config, tls, config.otherPeers())
            .ofCluster(owner.clusterId())
            .map(Answer::identity)
            .filter(peer ->
                peer.list()
                    .member(owner.node())
                    .filter(member -> owns(flags, owner) || member.name().equals(name))
                    .isPresent())
            .map(peer -> peer.forMember(owner.node(), name));
    if (answered.isPresent() || owns(flags, owner)) {
      return answered.orElse(flags);
    }
    if (isDamaged || StoredGroups.owner(disk, MemberList.GROUP).isPresent()) {
      throw new IOException(
          ("%s is missing or damaged, and neither the flags nor a peer identify this directory, which"
                  + " belongs to node %s of cluster %s. Nothing was changed. Start this node with its"
                  + " own --name and with --join and the peer address of a running member")
              .formatted(file, owner.node(), Long.toHexString(owner.clusterId())));
    }
    throw new WrongDirectoryException(
        disk.place() + "/",
        owner,
        new StorageIdentity(flags.clusterId(), owner.group(), flags.self()));
  }

  private static NodeIdentity ask(ServerConfig config, ServerTls tls, Consumer<String> onWait)
      throws IOException {
    JoinRules rules = new JoinRules(config);
    String lastReason = "";
    for (long attempt = 0; ; attempt++) {
      switch (rules.decide(askAll(config, tls, config.otherPeers()))) {
        case JoinRules.Run(NodeIdentity identity) -> {
          return identity;
        }
        case JoinRules.Refuse(String reason) -> throw new IOException(reason);
        case JoinRules.Wait(String reason) -> {
          if (!reason.equals(lastReason) || attempt % ATTEMPTS_PER_MESSAGE == 0) {
            LOG.warn("{} is waiting to join: {}", config.member().name(), reason);
          }
          lastReason = reason;
          onWait.accept(reason);
          pause();
        }
      }
    }
  }

  private static void pause() throws InterruptedIOException {
    try {
      Thread.sleep(RETRY_INTERVAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting to join the cluster");
    }
  }

  private static PeerAnswers askAll(ServerConfig config, ServerTls tls, List<HostPort> addresses) {
    return PeerAnswers.ask(addresses, config.selfSpec().peers().getFirst(), tls);
  }

  private Optional<StorageIdentity> owner() throws IOException {
    for (long group = 1; group <= MemberList.GROUP; group++) {
      Optional<StorageIdentity> owner = StoredGroups.owner(disk, group);
      if (owner.isPresent()) {
        return owner;
      }
    }
    return Optional.empty();
  }

  private static boolean owns(NodeIdentity identity, StorageIdentity files) {
    return identity.clusterId() == files.clusterId() && identity.self().equals(files.node());
  }
}
