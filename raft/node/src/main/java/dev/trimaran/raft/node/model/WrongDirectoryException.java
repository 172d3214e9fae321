package dev.trimaran.raft.node.model;

import java.io.IOException;
import java.util.Locale;

/** The data directory belongs to another cluster, group or node. */
public final class WrongDirectoryException extends IOException {

  private static final long serialVersionUID = 1L;

  public WrongDirectoryException(String file, StorageIdentity found, StorageIdentity expected) {
    super(
        "%s belongs to %s, but this is %s. Nothing was changed. Point the data directory of this node"
                .formatted(file, text(found), text(expected))
            + " at its own files or, if these are its files, start it with the identity that it had.");
  }

  /**
   * A log that was written with another retention.
   *
   * @param kept whether the log that was found is kept
   */
  public WrongDirectoryException(String file, boolean kept) {
    super(
        file
            + (kept
                ? " is of a log that is kept for ever, but this group drops what its snapshots"
                    + " hold."
                : " is of a log that drops what its snapshots hold, but this group keeps all.")
            + " Nothing was changed. Start the group with Retention."
            + (kept ? "KEEP" : "COMPACT")
            + ", which it was created with.");
  }

  private static String text(StorageIdentity identity) {
    return String.format(
        Locale.ROOT,
        "node %s of cluster %x, group %d",
        identity.node(),
        identity.clusterId(),
        identity.group());
  }
}
