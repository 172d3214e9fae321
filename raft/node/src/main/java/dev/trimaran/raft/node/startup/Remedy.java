package dev.trimaran.raft.node.startup;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.shared.Subdirectory;

/**
 * Adds recovery instructions for the operator to an error about a damaged file. The instructions
 * never tell the operator to delete the data directory, because it may hold the only copy of the
 * data and most of that data is probably intact.
 */
final class Remedy {

  private Remedy() {}

  /** Returns a copy of the exception with the file's full path and recovery instructions. */
  static DamagedFileException addInstructions(
      DamagedFileException damage, NodeSettings config, Disk disk) {
    return damage.on(disk).withRemedy(instructions(config, disk));
  }

  /**
   * Adds recovery instructions to the error for a truncated log in a group with only one voter. The
   * log is truncated if it ends before the position recorded in the file {@code wal/end}. In
   * addition to the usual instructions, the message explains how to start the node anyway, at the
   * cost of losing writes. This option exists for no other kind of damage.
   */
  static DamagedFileException addTruncatedLogInstructions(
      DamagedFileException damage, NodeSettings config, Disk disk) {
    return damage
        .on(disk)
        .withRemedy(
            instructions(config, disk)
                + ". As a last resort, the node can start without the acknowledged writes that"
                + " follow the damage, which may be all of them: save a copy of the directory, then"
                + " delete "
                + quoted(disk.describe("wal/end")));
  }

  private static String instructions(NodeSettings config, Disk disk) {
    String directory = dataDirectory(config, disk);
    String preamble = "Nothing was changed in " + directory + ". ";
    String restore =
        "keep the directory. Put an undamaged copy of the whole directory in its place, or restore"
            + " a backup into a new one";
    return switch (config.voters().size()) {
      case 1 -> preamble + "No other node has this data, so " + restore;
      case 2 ->
          preamble
              + "This node cannot rejoin, because the only other voter cannot elect a leader alone."
              + " Instead, "
              + restore;
      default ->
          preamble
              + "The other nodes have the same data. Check that they are running and have a leader."
              + " Then rename this node's directory (mv "
              + quoted(directory)
              + " "
              + quoted(directory + ".damaged")
              + "; if it is a mount point, move its contents elsewhere) and start the node again"
              + " with --initial-cluster-state rejoin (RaftNodeConfig.withRejoin in Java)";
    };
  }

  /**
   * Returns the node's data directory, which contains all of its Raft groups. The recovery
   * instructions refer to the whole data directory because a node cannot rejoin with only some of
   * its groups.
   */
  private static String dataDirectory(NodeSettings config, Disk disk) {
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
