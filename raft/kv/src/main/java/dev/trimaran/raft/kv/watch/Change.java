package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.kv.mvcc.Version;
import dev.trimaran.raft.kv.txn.Ranges;
import org.jspecify.annotations.Nullable;

/**
 * One change to a key. All watches share its key and its values with the store.
 *
 * @param before the live version that the change has replaced, or null if there is none
 */
record Change(Version version, @Nullable Version before) {

  /** The maximum size of an event's tag, length and type. */
  private static final int EVENT_BYTES = 8;

  /**
   * Creates a change for the given version.
   *
   * @param compacted the revision of the last compaction; events at or before this revision do not
   *     include the key's previous value
   */
  static Change of(Version version, long compacted) {
    // A transaction can put a key and then delete it, so skip the versions of the same revision.
    Version before = version.previous();
    while (before != null && before.modRevision() == version.modRevision()) {
      before = before.previous();
    }
    boolean isKnown = version.modRevision() > compacted && before != null && !before.isTombstone();
    return new Change(version, isKnown ? before : null);
  }

  Event event() {
    var event =
        Event.newBuilder()
            .setType(version.isTombstone() ? Event.EventType.DELETE : Event.EventType.PUT)
            .setKv(Ranges.keyValue(version, true));
    if (before != null) {
      event.setPrevKv(Ranges.keyValue(before, true));
    }
    return event.build();
  }

  /** Returns an upper bound for the size of the event within a response. */
  long encodedBytes(boolean withPrevious) {
    long bytes = EVENT_BYTES + Ranges.encodedBytes(version, true);
    return withPrevious && before != null ? bytes + Ranges.encodedBytes(before, true) : bytes;
  }
}
