package dev.trimaran.raft.node.startup;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import dev.trimaran.raft.node.shared.Subdirectory;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import dev.trimaran.raft.node.wal.LogOwner;
import java.io.IOException;
import java.util.Optional;

/**
 * Inspects the files of a Raft group before the group is started. The methods block and change
 * nothing.
 */
public final class StoredGroups {

  private StoredGroups() {}

  /**
   * Returns the cluster and node that created a group's files.
   *
   * @param disk the node's data directory
   * @return the identity, or empty if the group has no intact file that records it
   */
  public static Optional<StorageIdentity> owner(Disk disk, long group) throws IOException {
    Disk files = Subdirectory.forGroup(disk, group);
    StorageIdentity guess = new StorageIdentity(0, group, new NodeId(1));
    try {
      return MemberFile.read(files, guess) == null ? LogOwner.read(files) : Optional.of(guess);
    } catch (WrongDirectoryException e) {
      return e.owner();
    } catch (DamagedFileException e) {
      return LogOwner.read(files);
    }
  }

  /** Returns whether the files show that the node has been admitted to the group. */
  public static boolean participates(Disk disk, StorageIdentity identity) throws IOException {
    try {
      MemberRecord found = MemberFile.read(Subdirectory.forGroup(disk, identity.group()), identity);
      return found != null && found.state().participates();
    } catch (DamagedFileException e) {
      return true; // a damaged file still shows that the directory was not lost
    }
  }
}
