package dev.trimaran.raft.core.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state recovered from storage at startup.
 *
 * @param snapshot the latest durable snapshot, or null if there is none. The snapshot has already
 *     been loaded into the state machine.
 * @param entries the consecutive stored entries. There must be no gap between the snapshot and the
 *     first entry. With {@link Retention#KEEP}, the list omits older entries that the snapshot
 *     covers, although they remain on disk.
 * @param retention whether entries that the snapshot covers are deleted from storage or kept
 */
public record Restored(
    HardState hardState,
    @Nullable SnapshotMeta snapshot,
    List<Entry> entries,
    Retention retention) {

  /** The state of a node that has never run. */
  public static final Restored NOTHING = new Restored(HardState.INITIAL, null, List.of());

  /** Creates the state for a log with {@link Retention#COMPACT}. */
  public Restored(HardState hardState, @Nullable SnapshotMeta snapshot, List<Entry> entries) {
    this(hardState, snapshot, entries, Retention.COMPACT);
  }
}
