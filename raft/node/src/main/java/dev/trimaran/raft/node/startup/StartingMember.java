package dev.trimaran.raft.node.startup;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.node.member.MemberFile;
import dev.trimaran.raft.node.member.MemberRecord;
import dev.trimaran.raft.node.member.MemberState;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.settings.NodeSettings;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The member record with which a node starts. A member record is the content of the member file:
 * the storage ID (a random number that identifies this node's data directory), the storage IDs of
 * the peers, and whether this node may vote.
 *
 * @param stored the record found in the member file, or null if the file is missing or damaged
 * @param initial the record to start with. It differs from {@code stored} if the file was missing
 *     or damaged, or if the node has lost data.
 */
public record StartingMember(@Nullable MemberRecord stored, MemberRecord initial) {

  /**
   * Reads the member file, or creates a new record if the file is missing or damaged.
   *
   * <p>A new record has a new storage ID, which the peers will not recognize. A voter whose member
   * file is damaged must therefore rejoin the group, unless it is the only voter. It keeps its log,
   * but may not vote until it has caught up with the leader.
   */
  public static StartingMember read(World world, NodeSettings config, StoredState stored)
      throws IOException {
    boolean isVoterWithPeers =
        config.voters().contains(config.self()) && config.voters().size() > 1;
    Checks.argument(
        !config.rejoin() || isVoterWithPeers,
        "only one of several voters can rejoin, but this node has no other voter to get its data"
            + " from. Start the node on its old directory or on a restored backup, without"
            + " --initial-cluster-state rejoin (RaftNodeConfig.withRejoin in Java)");
    long newStorageId = world.randomness().nextLong() | 1;
    try {
      MemberRecord found = MemberFile.read(world.disk(), config.identity());
      if (found == null) {
        return new StartingMember(
            null, newRecord(config, stored.isEmpty() && isVoterWithPeers, newStorageId));
      }
      if (!isVoterWithPeers && stored.isEmpty()) {
        config
            .logger()
            .warn(
                "{} was used before but contains no log; this node starts with no data",
                world.disk().place());
      }
      DamagedFileException truncation = stored.log().truncation();
      if (truncation != null && isVoterWithPeers) {
        config
            .logger()
            .warn(
                "{} The other nodes have the missing entries, and this node will catch up from"
                    + " them",
                truncation.on(world.disk()).getMessage());
        MemberRecord replacement =
            new MemberRecord(newStorageId, MemberState.REJOINING, found.peerStorageIds());
        return new StartingMember(found, replacement);
      }
      boolean lost = found.state() == MemberState.NEWBORN && config.rejoin();
      return new StartingMember(found, lost ? found.with(MemberState.REJOINING) : found);
    } catch (DamagedFileException e) {
      config
          .logger()
          .warn(
              "{} The file will be recreated; no data is affected",
              e.on(world.disk()).getMessage());
      MemberState replacement = isVoterWithPeers ? MemberState.REJOINING : MemberState.MEMBER;
      return new StartingMember(null, new MemberRecord(newStorageId, replacement, Map.of()));
    }
  }

  /**
   * Creates the record for a directory without a member file. {@code isNew} means that the
   * directory is empty and the group has other voters. In that case, the node may not vote until
   * its peers have admitted it. Otherwise the node starts as a full member.
   */
  private static MemberRecord newRecord(NodeSettings config, boolean isNew, long newStorageId) {
    MemberState first = config.rejoin() ? MemberState.REJOINING : MemberState.NEWBORN;
    return new MemberRecord(newStorageId, isNew ? first : MemberState.MEMBER, Map.of());
  }
}
