package dev.trimaran.server.host;

import dev.trimaran.base.port.Disk;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.vault.Vault;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.MembershipConfig;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.startup.StoredGroups;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.identity.NodeRemovedException;
import dev.trimaran.server.probe.StartupProbes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft groups that a server's roles need, and how each of them starts: with which first voters,
 * and whether it rejoins. Create this object before any group starts, because it inspects the
 * files.
 */
public final class HostedGroups {

  static final long KV = 1;
  public static final long EVENTS = EventNodeConfig.GROUP;
  public static final long SUBJECT_KEYS = Vault.GROUP;
  static final long CACHE_TABLE = 4;

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  /** The names of the groups in the member list's messages. */
  private static final Map<Long, String> NAMES =
      Map.of(
          KV,
          "kv",
          EVENTS,
          "events",
          SUBJECT_KEYS,
          "subjects",
          CACHE_TABLE,
          "cache",
          MemberList.GROUP,
          "members");

  /** How long a new group waits for the member list before the wait is logged. */
  private static final int QUIET_WAIT_SECONDS = 3;

  private final NodeIdentity identity;
  private final Set<Long> ids = new TreeSet<>();
  private final Set<Long> withFiles = new TreeSet<>();
  private final Set<Long> rejoining = new TreeSet<>();

  HostedGroups(ServerConfig config, NodeIdentity identity, Disk disk) throws IOException {
    this.identity = identity;
    if (config.roles().contains(Role.KV)) {
      ids.add(KV);
    }
    if (config.roles().contains(Role.EVENTS)) {
      ids.add(EVENTS);
      config.events().masterKeys().ifPresent(_ -> ids.add(SUBJECT_KEYS));
    }
    if (config.cache().ring().filter(ring -> ring.node().facts().voter()).isPresent()) {
      ids.add(CACHE_TABLE);
    }
    Set<Long> admitted = new TreeSet<>();
    for (long group : NAMES.keySet()) {
      StoredGroups.owner(disk, group).ifPresent(_ -> withFiles.add(group));
      var files = new StorageIdentity(identity.clusterId(), group, identity.self());
      if (StoredGroups.participates(disk, files)) {
        admitted.add(group);
      }
    }
    boolean mayRejoin = config.cluster().start() == ServerConfig.Start.REJOIN;
    NAMES.keySet().stream()
        .filter(group -> mustRejoin(group, mayRejoin, admitted))
        .forEach(rejoining::add);
  }

  /**
   * Returns whether this node must assume that it has lost its state of a group.
   *
   * @param admitted the groups to which this directory has been admitted
   */
  private boolean mustRejoin(long group, boolean mayRejoin, Set<Long> admitted) {
    // The list's group starts first, so it does not show that the roles' files were ever there.
    if (admitted.stream().allMatch(each -> each == MemberList.GROUP)) {
      return mayRejoin;
    }
    MemberList stored = identity.list();
    if (admitted.contains(group) || stored.voters().size() == 1) {
      return false;
    }
    if (group == MemberList.GROUP) {
      // The directory may be a copy from before the upgrade that introduced the list's group.
      return identity.member().hasStarted();
    }
    // The group is either new or left over from an interrupted rejoin. A new group must not rejoin,
    // even if the flag was left in place, because it would never have a leader.
    return mayRejoin && stored.group(group).filter(MemberList.Group::established).isPresent();
  }

  /** Returns the IDs of the groups that this server's roles run. */
  Set<Long> ids() {
    return ids;
  }

  /** Returns whether this node may be the one that creates the cache's ownership table. */
  boolean foundsCache() {
    return !withFiles.contains(CACHE_TABLE)
        && identity.list().group(CACHE_TABLE).filter(MemberList.Group::established).isEmpty();
  }

  /** Returns whether any group had files when this server started. */
  boolean hasFiles() {
    return !withFiles.isEmpty();
  }

  /** Returns whether every group of this server's roles had files when this server started. */
  boolean hasFilesForAll() {
    return withFiles.containsAll(ids);
  }

  /** Returns the configuration of a group that the founders of the cluster started. */
  RaftNodeConfig founded(long group) {
    return RaftNodeConfig.of(identity.self(), identity.clusterId(), identity.founders())
        .withGroup(group)
        .withRejoin(rejoining.contains(group));
  }

  /** Starts the group that replicates the member list. */
  Membership startList(RaftGroups groups, RaftNodeConfig config) throws IOException {
    return Membership.start(
        groups,
        MembershipConfig.of(config.withGroup(KV), identity.list())
            .withName(identity.name())
            .withGroups(ids)
            .withGroupNames(NAMES));
  }

  /**
   * Returns the configuration of a role's group. All members must give a group the same first
   * voters, or it could elect two leaders. A role that is new to the cluster therefore blocks until
   * the member list has chosen them.
   *
   * <p>Two cases need no list. A group that has files but is not listed predates the list. And if
   * this node has never run the list's group, no member has been added, because a change requires a
   * report from every member that stays. In both cases the first voters are the founders, so the
   * first node of a rolling upgrade starts without a quorum for the list.
   */
  RaftNodeConfig configure(long group, Membership members) throws IOException {
    MemberList list = members.list();
    boolean predatesList =
        withFiles.contains(group) || (!withFiles.contains(MemberList.GROUP) && !list.hasChanged());
    if (list.group(group).isEmpty() && predatesList) {
      return founded(group);
    }
    CompletableFuture<RaftNodeConfig> configured = members.configure(founded(group));
    try {
      await(group, CompletableFuture.anyOf(configured, members.removed(), members.stopped()));
      if (members.removed().isDone()) {
        throw new NodeRemovedException();
      }
      return configured.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the member list");
    }
  }

  private static void await(long group, CompletableFuture<?> outcome)
      throws ExecutionException, InterruptedException {
    try {
      outcome.get(QUIET_WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      String reason =
          ("the Raft group '%s' is new to this node, and cannot start until a majority of the members"
                  + " can be reached")
              .formatted(NAMES.get(group));
      LOG.warn(reason);
      StartupProbes.reportWait(reason);
      outcome.get();
      StartupProbes.reportWait("");
    }
  }
}
