package dev.trimaran.events.node.oracle;

import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.stream.NameHash;
import dev.trimaran.events.core.stream.StreamKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cumulative set of events that are removed by all scavenges so far. A scavenge reclaims the
 * disk space of events that readers can no longer see.
 *
 * <p>For each stream, the set contains all events before a certain revision, and the events that
 * exceeded the stream's maximum age. It never contains events that were appended after the latest
 * scavenge started. A node that runs the scavenge late therefore removes the same events as the
 * other nodes.
 *
 * <p>An instance is immutable once built. For each stream that was deleted or has retention limits,
 * it uses up to three slots of a {@link HeadTable}.
 */
final class ScavengedEvents {

  /** The value in {@link #firstRetained} for a tombstoned (permanently deleted) stream. */
  private static final long TOMBSTONED = Long.MAX_VALUE;

  /**
   * A rule that removes a stream's events if they were created before {@code created} and their
   * revision is less than {@code revision}.
   */
  private record AgeLimit(long created, long revision) {}

  private final NameHash hash;

  /** For each stream, the first revision that is retained. */
  private final HeadTable firstRetained;

  /** For each stream, its latest {@link AgeLimit}. */
  private final HeadTable aged;

  /**
   * Earlier age limits of streams whose {@code $maxAge} has increased. These limits removed events
   * that the latest limit would keep.
   */
  private final Map<StreamKey, List<AgeLimit>> earlierAgeLimits;

  private ScavengedEvents(
      NameHash hash,
      HeadTable firstRetained,
      HeadTable aged,
      Map<StreamKey, List<AgeLimit>> earlierAgeLimits) {
    this.hash = hash;
    this.firstRetained = firstRetained;
    this.aged = aged;
    this.earlierAgeLimits = earlierAgeLimits;
  }

  /** Returns the empty set, which applies before the first scavenge. */
  static ScavengedEvents none(NameHash hash) {
    return new ScavengedEvents(hash, new HeadTable(), new HeadTable(), new TreeMap<>());
  }

  /**
   * Returns whether an event is removed. The event that marks a stream as permanently deleted is
   * never removed.
   */
  public boolean isRemoved(String stream, long revision, long created) {
    StreamKey key = hash.hash(stream);
    if (revision < first(key) || isExpired(key, revision, created)) {
      return true;
    }
    return StreamNames.isMetadata(stream)
        && first(hash.hash(StreamNames.describedStream(stream))) == TOMBSTONED;
  }

  private long first(StreamKey key) {
    int slot = firstRetained.find(key);
    return slot < 0 ? 0 : firstRetained.revision(slot);
  }

  private boolean isExpired(StreamKey key, long revision, long created) {
    int slot = aged.find(key);
    if (slot < 0) {
      return false;
    }
    if (created < aged.revision(slot) && revision < aged.state(slot)) {
      return true;
    }
    return earlierAgeLimits.getOrDefault(key, List.of()).stream()
        .anyMatch(limit -> created < limit.created && revision < limit.revision);
  }

  // ---- building

  /** Returns a copy to which the next scavenge can add events. This instance remains unchanged. */
  ScavengedEvents copy() {
    Map<StreamKey, List<AgeLimit>> copied = new TreeMap<>();
    earlierAgeLimits.forEach((key, list) -> copied.put(key, new ArrayList<>(list)));
    return new ScavengedEvents(hash, firstRetained.copy(), aged.copy(), copied);
  }

  /** Removes all events of a tombstoned stream except the tombstone. */
  void removeAll(StreamKey key) {
    removeBefore(key, TOMBSTONED);
  }

  /** Removes the events before a revision. */
  void removeBefore(StreamKey key, long revision) {
    if (revision > first(key)) {
      firstRetained.set(key, revision, 0);
    }
  }

  /**
   * Removes the events that were created before {@code created} and whose revision is less than
   * {@code revision}.
   */
  void aged(StreamKey key, long created, long revision) {
    int slot = aged.find(key);
    if (slot >= 0 && aged.revision(slot) > created) {
      List<AgeLimit> earlier = earlierAgeLimits.computeIfAbsent(key, _ -> new ArrayList<>());
      earlier.removeIf(limit -> limit.created <= aged.revision(slot));
      earlier.add(new AgeLimit(aged.revision(slot), aged.state(slot)));
    }
    aged.set(key, created, revision);
  }
}
