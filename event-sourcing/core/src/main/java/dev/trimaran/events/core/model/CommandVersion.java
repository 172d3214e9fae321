package dev.trimaran.events.core.model;

/**
 * The versions of the command format. A node evaluates a command when it applies the log, and the
 * result must be the same if the node replays the log years later. A change to the evaluation rules
 * therefore applies only to commands of a new version, and older commands keep the rules of their
 * own version. Nodes start writing a new version only when every member of the cluster can read it.
 */
public final class CommandVersion {

  /** The version in logs of release 0.1.0. */
  public static final int FIRST = 1;

  /**
   * The version that changed how retried appends are detected. From this version on, an append with
   * an exact expected revision counts as a retry only if its events are already recorded directly
   * after that revision. An append that expects the stream's current revision is therefore always
   * written, regardless of its event ids.
   */
  public static final int IDS_BEHIND_EXPECTED = 2;

  /** The version that added {@link EventCommand.Import}. Only imports are written in it. */
  public static final int IMPORT = 3;

  /** The version in which appends and tombstones are written. */
  public static final int LATEST_FOR_APPENDS = IDS_BEHIND_EXPECTED;

  /** The highest version that this release reads. */
  public static final int LATEST = IMPORT;

  private CommandVersion() {}
}
