package dev.trimaran.events.core.model;

/**
 * Typical event store bugs, which tests enable to prove that the simulations detect them. A bug can
 * be enabled only through a constructor argument, never through configuration.
 */
public enum PlantedBug {
  /** The check of an exact expected revision is not atomic with the write. */
  CHECK_NOT_ATOMIC,
  /** Events become visible out of position order. */
  POSITION_BEFORE_ORDER,
  /** A subscriber misses events that are written while it switches from catching up to live. */
  HANDOVER_WITH_GAP,
  /** An event is treated as a duplicate if any stream contains its id. */
  REPEATED_BY_ID_ALONE,
  /**
   * A consumer group's checkpoint advances past messages that its consumers have not handled yet.
   */
  CHECKPOINT_BEFORE_HANDLED,
  /** The ids of recent events are omitted from snapshots of the state. */
  IDS_FORGOTTEN,
  /** Stream deletions are omitted from snapshots of the state. */
  DELETIONS_FORGOTTEN,
  /** A stream subscriber keeps waiting for its next event even though that event was truncated. */
  TRUNCATED_AWAITED,
  /**
   * A scavenge (the cleanup of deleted events) uses the current state of the streams to decide what
   * to remove. It should use the state that they had when the scavenge started.
   */
  SCAVENGED_BY_THE_PRESENT,

  /** A change of a stream discards what earlier scavenges have selected from it. */
  EARLIER_SCAVENGES_FORGOTTEN,

  /** A merge of the table's runs keeps the older of two rows with the same key. */
  MERGE_KEEPS_OLDER_ROW,

  /** A block of the table that cannot be read is treated as having no rows. */
  DAMAGE_READ_AS_ABSENT
}
