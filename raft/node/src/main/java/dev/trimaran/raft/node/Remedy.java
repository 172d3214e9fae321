package dev.trimaran.raft.node;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.node.model.DamagedFileException;

/**
 * Adds to the error about a damaged file the steps by which an operator can start the node again.
 * They never delete anything: the data may be the only copy, and a copy with one damaged place is
 * still valuable.
 */
final class Remedy {

  private Remedy() {}

  /** The same damage, with the whole path of the file and the steps to take. */
  static DamagedFileException of(DamagedFileException damage, RaftNodeConfig config, Disk disk) {
    return damage.on(disk).withRemedy(steps(config, disk));
  }

  /**
   * As {@link #of}, for the only voter of a group whose log ends earlier than {@code wal/end} says.
   * This is the only damage that the node can be made to ignore.
   */
  static DamagedFileException ofLostEnd(
      DamagedFileException damage, RaftNodeConfig config, Disk disk) {
    return damage
        .on(disk)
        .withRemedy(
            steps(config, disk)
                + ". As a last resort, the node can start without the acknowledged writes that"
                + " follow the damage, which may be all of them: save a copy of the directory, then"
                + " delete "
                + quoted(disk.describe("wal/end")));
  }

  private static String steps(RaftNodeConfig config, Disk disk) {
    String directory = dataDirectory(config, disk);
    String found = "Nothing was changed in " + directory + ". ";
    String restore =
        "keep the directory. Put an undamaged copy of the whole directory in its place, or restore"
            + " a backup into a new one";
    return switch (config.voters().size()) {
      case 1 -> found + "No other node has this data, so " + restore;
      case 2 ->
          found
              + "This node cannot rejoin, because the only other voter cannot elect a leader alone."
              + " So "
              + restore;
      default ->
          found
              + "The other nodes have the same data. Check that they are running and have a leader."
              + " Then move this node's directory away (mv "
              + quoted(directory)
              + " "
              + quoted(directory + ".damaged")
              + "; if it is a mount point, move its contents) and start the node again with the"
              + " option to rejoin: --initial-cluster-state rejoin, or RaftNodeConfig.withRejoin in"
              + " Java";
    };
  }

  /** The directory of all groups of the node: it rejoins with all of them. */
  private static String dataDirectory(RaftNodeConfig config, Disk disk) {
    String place = disk.place();
    String own = "/" + RaftGroups.directoryOf(config.group());
    return place.endsWith(own) ? place.substring(0, place.length() - own.length()) : place;
  }

  private static String quoted(String path) {
    return path.matches("[\\w./:-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
  }
}
