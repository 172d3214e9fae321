package dev.trimaran.raft.node.model;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the data directory belongs to another cluster, group or node, or was created with a
 * different {@code Retention} setting.
 */
public final class WrongDirectoryException extends IOException {

  private static final long serialVersionUID = 1L;

  private final transient @Nullable StorageIdentity owner;

  public WrongDirectoryException(String file, StorageIdentity found, StorageIdentity expected) {
    super(
        "%s belongs to %s, but this is %s.".formatted(file, text(found), text(expected))
            + " Nothing was changed. Start this node with its own data directory or, if this"
            + " directory is correct, with its original identity.");
    owner = found;
  }

  /**
   * Creates an exception for a log that was written with a different retention.
   *
   * @param kept whether the log on disk uses {@code Retention.KEEP}
   */
  public WrongDirectoryException(String file, boolean kept) {
    super(
        file
            + (kept
                ? " belongs to a log that is never compacted, but this group compacts its log."
                : " belongs to a compacted log, but this group never compacts its log.")
            + " Nothing was changed. Start the group with Retention."
            + (kept ? "KEEP" : "COMPACT")
            + ", the setting that was used to create it.");
    owner = null;
  }

  /** Returns the identity found in the directory, or empty if only the retention differs. */
  public Optional<StorageIdentity> owner() {
    return Optional.ofNullable(owner);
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
