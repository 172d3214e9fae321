package dev.trimaran.raft.node.startup;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.storageid.Fence;
import dev.trimaran.raft.node.storageid.LogConfiguration;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import dev.trimaran.raft.node.storageid.MemberState;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The member record with which a node starts. A member record is the content of the member file:
 * the storage ID (a random number that identifies this node's data directory), the storage IDs of
 * the peers, and whether this node may vote.
 *
 * @param stored the record found in the member file, or null if the file is missing or damaged
 * @param initial the record to start with. It differs from {@code stored} if the file was missing,
 *     damaged or outdated, or if the node has lost data.
 */
public record StartingMember(@Nullable MemberRecord stored, MemberRecord initial) {

  /**
   * Reads the member file, or creates a new record if the file is missing or damaged.
   *
   * <p>A new record has a new storage ID, which the peers will not recognize. A node whose member
   * file is damaged must therefore rejoin the group, unless it is the only voter. It keeps its log,
   * but may not vote until it has caught up with the leader.
   */
  public static StartingMember read(World world, NodeSettings config, StoredState stored)
      throws IOException {
    Configuration latest = LogConfiguration.latest(stored.restored(), config.voters());
    boolean logChanged = LogConfiguration.hasChanged(stored.restored(), config.voters());
    long newStorageId = world.randomness().nextLong() | 1;
    MemberRecord found = null;
    MemberRecord initial;
    try {
      found = MemberFile.read(world.disk(), config.identity());
      initial =
          found == null
              ? new MemberRecord(newStorageId, withoutFile(config, stored, latest), Map.of())
              : withFile(world, config, stored, found, newStorageId);
    } catch (DamagedFileException e) {
      config
          .logger()
          .warn(
              "{} The file will be recreated; no data is affected",
              e.on(world.disk()).getMessage());
      initial = new MemberRecord(newStorageId, withNewStorageId(config, latest), Map.of());
    }
    // A rejoining node may have only a prefix of the log, so its file can know later members.
    if (initial.membersChanged() ? initial.state().participates() : logChanged) {
      initial = initial.with(latest);
    }
    boolean hasAlwaysBeenAlone =
        initial.state() == MemberState.MEMBER
            && !initial.membersChanged()
            && latest.members().equals(Set.of(config.self()));
    Checks.argument(
        !config.rejoin() || !hasAlwaysBeenAlone,
        "this node cannot rejoin, because its directory belongs to a group that has never had"
            + " another member. Start the node without --initial-cluster-state rejoin"
            + " (RaftNodeConfig.withRejoin in Java). If the group has other members, this"
            + " directory is not the original one: rejoin with an empty directory");
    return new StartingMember(found, initial);
  }

  private static MemberRecord withFile(
      World world, NodeSettings config, StoredState stored, MemberRecord found, long newStorageId)
      throws IOException {
    requireFinishedRecovery(world, stored, found);
    boolean isAlone =
        found.configuration() == null
            ? config.voters().equals(Set.of(config.self()))
            : LogConfiguration.isOnlyVoter(found.configuration(), config.self());
    boolean hasNoLog = stored.isEmpty() && found.state().participates();
    if (hasNoLog && found.membersChanged()) {
      // Without its log, the node would act on the first voters, which are no longer the members.
      config
          .logger()
          .warn(
              "{} was used before but contains no log; this node rejoins the group",
              world.disk().place());
      return found.rejoining(newStorageId);
    } else if (hasNoLog && isAlone) {
      config
          .logger()
          .warn(
              "{} was used before but contains no log; this node starts with no data",
              world.disk().place());
    }
    DamagedFileException truncation = stored.log().truncation();
    if (truncation == null
        && stored.log().corruptTail() != null
        && Remedy.find(world.disk(), config).canRejoin()) {
      // With two voters, the other voter has every committed entry and wins the next election.
      truncation = stored.log().corruptTail();
    }
    if (truncation != null) {
      config
          .logger()
          .warn(
              "{} The other nodes have the missing entries, and this node will catch up from them",
              truncation.on(world.disk()).getMessage());
      return found.rejoining(newStorageId);
    }
    boolean lost = found.state() == MemberState.NEWBORN && config.rejoin();
    return lost ? found.with(MemberState.REJOINING) : found;
  }

  /** A recovery writes the member file before the log, so a crash can leave only the fence. */
  private static void requireFinishedRecovery(World world, StoredState stored, MemberRecord found)
      throws IOException {
    Fence fence = found.fence();
    if (fence != null
        && found.state().participates()
        && stored.log().truncation() == null
        && stored.restored().entries().stream()
            .noneMatch(
                entry -> entry.kind() == EntryKind.CONFIGURATION && entry.term() >= fence.term())
        && (stored.snapshot() == null || stored.snapshot().meta().term() < fence.term())) {
      throw new IOException(
          "the log in "
              + world.disk().place()
              + " lacks the entry that ends a recovery, so the recovery was interrupted. Run"
              + " 'trimaran server --recover --yes' (RaftGroups.recover in Java) again");
    }
  }

  /** Returns the state of a node that has no member file. */
  private static MemberState withoutFile(
      NodeSettings config, StoredState stored, Configuration latest) {
    boolean foundsGroupAlone = config.voters().equals(Set.of(config.self()));
    if (stored.isEmpty() && config.rejoin()) {
      return MemberState.REJOINING;
    } else if (stored.isEmpty()) {
      return foundsGroupAlone ? MemberState.MEMBER : MemberState.NEWBORN;
    }
    // An imported log has no member file either, and its nodes found a group. If the file was lost
    // instead, a peer rejects the new storage ID during the startup check.
    boolean mayBeImported =
        config.voters().contains(config.self())
            && !LogConfiguration.hasChanged(stored.restored(), config.voters());
    return mayBeImported ? MemberState.MEMBER : withNewStorageId(config, latest);
  }

  /**
   * Returns the state of a node that has its log but has lost its storage ID. The only voter cannot
   * pass a barrier, since no other node can lead. It just announces the new ID to its learners.
   */
  private static MemberState withNewStorageId(NodeSettings config, Configuration latest) {
    if (!LogConfiguration.isOnlyVoter(latest, config.self())) {
      return MemberState.REJOINING;
    }
    return latest.single() ? MemberState.MEMBER : MemberState.REJOINED;
  }
}
