package dev.trimaran.raft.node.startup;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.shared.Subdirectory;
import dev.trimaran.raft.node.snapshot.SnapshotFile;
import dev.trimaran.raft.node.snapshot.SnapshotReader;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import dev.trimaran.raft.node.storageid.MemberState;
import dev.trimaran.raft.node.wal.LogSalvage;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the peers can replace a node's damaged files, and otherwise writes instructions
 * for the operator. The instructions never say to delete the data directory, because it may hold
 * the only copy of the data and most of that data is probably intact.
 *
 * <p>The decision rests on the latest configuration that is still readable, which may be outdated.
 * A wrong decision costs availability but not safety: the node either refuses to start, or waits
 * with its files in {@code damaged/}.
 */
final class Remedy {

  private static final String RESTORE =
      "Put an undamaged copy of the whole directory in its place, or restore a backup into a new one";

  private final Disk disk;
  private final NodeSettings config;
  private final @Nullable MemberRecord member;

  /** The latest configuration, or null if the members have never changed. */
  private final @Nullable Configuration changed;

  private final Configuration latest;

  private Remedy(
      Disk disk,
      NodeSettings config,
      @Nullable MemberRecord member,
      @Nullable Configuration changed) {
    this.disk = disk;
    this.config = config;
    this.member = member;
    this.changed = changed;
    this.latest = changed != null ? changed : Configuration.of(config.voters());
  }

  /** Finds the latest configuration in the readable parts of the files. This method blocks. */
  static Remedy find(Disk disk, NodeSettings config) throws IOException {
    MemberRecord member = readMemberFile(disk, config);
    Configuration changed = member != null ? member.configuration() : fromLog(disk, config);
    return new Remedy(disk, config, member, changed);
  }

  /** Returns null if the file is missing or damaged. Throws if it belongs to another node. */
  private static @Nullable MemberRecord readMemberFile(Disk disk, NodeSettings config)
      throws IOException {
    try {
      return MemberFile.read(disk, config.identity());
    } catch (DamagedFileException e) {
      return null;
    }
  }

  /** Returns null if no readable record shows that the members have changed. */
  private static @Nullable Configuration fromLog(Disk disk, NodeSettings config)
      throws IOException {
    SnapshotMeta snapshot = latestReadableHeader(disk, config);
    LogSalvage.ConfigurationEntry entry =
        new LogSalvage(disk).lastConfiguration(snapshot == null ? 0 : snapshot.index());
    if (entry != null) {
      return ConfigurationCodec.decode(entry.data().array());
    }
    return snapshot == null || snapshot.configuration().equals(Configuration.of(config.voters()))
        ? null
        : snapshot.configuration();
  }

  private static @Nullable SnapshotMeta latestReadableHeader(Disk disk, NodeSettings config)
      throws IOException {
    for (SnapshotFile file : SnapshotFile.list(disk).reversed()) {
      try (SnapshotReader reader = SnapshotReader.open(disk, file.path(), config.identity())) {
        return reader.meta();
      } catch (DamagedFileException e) {
        // An older snapshot may be readable.
      }
    }
    return null;
  }

  /** Returns the member record for a rejoin. It keeps the members, which the log may lose. */
  MemberRecord rejoining(long storageId) {
    return member != null
        ? member.rejoining(storageId)
        : new MemberRecord(storageId, MemberState.REJOINING, Map.of(), changed, null);
  }

  /** Returns whether no other voter can have this node's entries. */
  boolean isOnlyVoter() {
    return latest.members().stream().filter(latest::isVoter).allMatch(config.self()::equals);
  }

  /** Returns whether the other voters form a quorum, which a rejoin needs for its barrier. */
  boolean canRejoin() {
    return isMajorityWithoutSelf(latest.voters())
        && (!latest.joint() || isMajorityWithoutSelf(latest.outgoing()));
  }

  private boolean isMajorityWithoutSelf(Set<NodeId> voters) {
    return !voters.contains(config.self()) || voters.size() > 2;
  }

  /** Returns a copy of the exception with the file's full path and recovery instructions. */
  DamagedFileException addInstructions(DamagedFileException damage) {
    return damage.on(disk).withRemedy(instructions());
  }

  /**
   * Adds recovery instructions to the error for a truncated log in a group with only one voter. The
   * log is truncated if it ends before the position recorded in the file {@code wal/end}. In
   * addition to the usual instructions, the message explains how to start the node anyway, at the
   * cost of losing writes. This option exists for no other kind of damage.
   */
  DamagedFileException addTruncatedLogInstructions(DamagedFileException damage) {
    return damage
        .on(disk)
        .withRemedy(
            instructions()
                + ". As a last resort, the node can start without the acknowledged writes that"
                + " follow the damage, which may be all of them: save a copy of the directory, then"
                + " delete "
                + quoted(disk.describe("wal/end")));
  }

  /** Adds the instructions for a node that has already healed itself {@code minutes} ago. */
  DamagedFileException addRepeatedDamageInstructions(
      DamagedFileException damage, long minutes, String recordPath) {
    return damage
        .on(disk)
        .withRemedy(
            preamble()
                + "This node already discarded damaged files "
                + minutes
                + " min ago, so its disk is probably failing. Replace the disk and start the node"
                + " with --initial-cluster-state rejoin (RaftNodeConfig.withRejoin in Java), or"
                + " replace the member. To let the node repair itself on this disk once more, check"
                + " that the other nodes have a leader, and delete "
                + quoted(disk.describe(recordPath)));
  }

  private String instructions() {
    if (isOnlyVoter()) {
      return preamble() + "No other node has this data, so keep the directory. " + RESTORE;
    }
    if (canRejoin()) {
      return preamble()
          + "If the other nodes are running and have a leader, start this node, and it repairs"
          + " itself from them. Otherwise keep the directory, and use another node";
    }
    return preamble()
        + "This node cannot rejoin, because the only other voter cannot elect a leader alone."
        + " Instead, keep the directory. "
        + RESTORE
        + ", or stop the other node and run `trimaran server --recover` there";
  }

  private String preamble() {
    return "Nothing was changed in " + dataDirectory() + ". ";
  }

  /** Returns the node's data directory, which contains all of its Raft groups. */
  private String dataDirectory() {
    String path = disk.place();
    String groupSuffix = "/" + Subdirectory.ofGroup(config.group());
    return path.endsWith(groupSuffix)
        ? path.substring(0, path.length() - groupSuffix.length())
        : path;
  }

  private static String quoted(String path) {
    return path.matches("[\\w./:-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
  }
}
