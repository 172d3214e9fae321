package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.client.mvcc.Event.EventType;
import dev.trimaran.raft.kv.mvcc.Version;
import dev.trimaran.raft.kv.txn.Ranges;
import org.jspecify.annotations.Nullable;

/** One change to a key. Its API event is built on first use and then shared by all watches. */
final class Change {

  final Version version;
  private final long compacted;
  private @Nullable Event plain;
  private @Nullable Event withPrevious;

  /**
   * Creates a change for the given version.
   *
   * @param compacted the revision of the last compaction; events at or before this revision do not
   *     include the key's previous value
   */
  Change(Version version, long compacted) {
    this.version = version;
    this.compacted = compacted;
  }

  Event event(boolean previous) {
    Event event = previous ? withPrevious : plain;
    if (event != null) {
      return event;
    }
    event = build(previous);
    if (previous) {
      withPrevious = event;
    } else {
      plain = event;
    }
    return event;
  }

  private Event build(boolean previous) {
    var event =
        Event.newBuilder()
            .setType(version.isTombstone() ? EventType.DELETE : EventType.PUT)
            .setKv(Ranges.keyValue(version, true));
    Version before = beforeItsRevision();
    boolean wanted = previous && version.modRevision() > compacted;
    if (wanted && before != null && !before.isTombstone()) {
      event.setPrevKv(Ranges.keyValue(before, true));
    }
    return event.build();
  }

  /**
   * Returns the key's last version from an earlier revision. This is not always the immediately
   * preceding version, because a transaction can put a key and then delete it.
   */
  private @Nullable Version beforeItsRevision() {
    Version before = version.previous();
    while (before != null && before.modRevision() == version.modRevision()) {
      before = before.previous();
    }
    return before;
  }
}
