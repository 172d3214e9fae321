package dev.trimaran.raft.node.startup;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.shared.Subdirectory;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import dev.trimaran.raft.node.storageid.MemberState;
import java.io.IOException;

/** Inspects the other Raft groups in the data directory of a group that is new on this node. */
public final class OtherGroups {

  private OtherGroups() {}

  /**
   * Returns whether another group has admitted this node with this data directory, which shows that
   * the directory has not been lost. Only the groups below the member list's are examined. The
   * list's own group proves nothing, because an upgrade founds it on lost directories too. This
   * method blocks.
   *
   * @param disk the directory of the new group
   */
  public static boolean haveAdmitted(Disk disk, StorageIdentity identity) {
    Disk root = identity.group() != 1 && disk instanceof Subdirectory own ? own.parent() : disk;
    for (long group = 1; group < MemberList.GROUP; group++) {
      Disk files = Subdirectory.forGroup(root, group);
      if (group != identity.group()
          && isMember(files, new StorageIdentity(identity.clusterId(), group, identity.node()))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isMember(Disk files, StorageIdentity identity) {
    try {
      MemberRecord found = MemberFile.read(files, identity);
      return found != null && found.state() == MemberState.MEMBER;
    } catch (IOException e) {
      return false; // the group reports its own damage when it starts
    }
  }
}
