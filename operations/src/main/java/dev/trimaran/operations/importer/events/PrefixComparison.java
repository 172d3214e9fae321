package dev.trimaran.operations.importer.events;

import dev.trimaran.events.client.log.RecordedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that the target's log is a prefix of the source's. Only an erasure changes an event, so
 * each position is compared once, and a cutover has to compare only the last few events.
 */
final class PrefixComparison {

  private final PostgresLog source;
  private final PositionedTarget target;

  /** Caches {@link PostgresLog#removedFrom}, which only grows, for recently compared streams. */
  private final Map<String, Long> removed = new HashMap<>();

  /** Both sides are equal below this position. */
  private long next;

  private long events;

  /** Whether the target has data that the source has scavenged after it was copied. */
  boolean needsScavenge;

  /** The snapshot streams whose latest snapshot is such data. */
  final Set<String> staleSnapshots = new HashSet<>();

  PrefixComparison(PostgresLog source, PositionedTarget target) {
    this.source = source;
    this.target = target;
  }

  /** Returns the number of the source's events that have been compared. */
  long events() {
    return events;
  }

  /** Discards the results, because one side may have lost events. */
  void restart() {
    removed.clear();
    next = 0;
    events = 0;
    needsScavenge = false;
    staleSnapshots.clear();
  }

  /** Compares the remaining positions below {@code end}, and throws at the first difference. */
  void advanceTo(long end, LongConsumer onProgress) {
    var originals = new PositionPage.Cursor(from -> source.read(from, false));
    var copies = new PositionPage.Cursor(target::read);
    var taggedCopies = new PositionPage.Cursor(target::readWithTags);
    for (; next < end; next++) {
      RecordedEvent original = originals.at(next);
      RecordedEvent copy;
      if (original == null) {
        copy = copies.at(next);
      } else if (isSystem(original)) {
        // Queries never match a system event, so its tags have no effect.
        original =
            original.toBuilder().setEvent(original.getEvent().toBuilder().clearTags()).build();
        copy = copies.at(next);
      } else {
        RecordedEvent tagged = taggedCopies.at(next);
        copy = tagged == null ? copies.at(next) : tagged;
      }
      if (original == null ? !fillsGap(copy) : !isCopy(original, copy)) {
        throw PositionedTarget.diverged(difference(original, copy));
      }
      events += original == null ? 0 : 1;
      if (next % StoreClient.PAGE_EVENTS == 0) {
        removed.clear();
        onProgress.accept(next);
      }
    }
  }

  /** The target may lag behind an erasure, but must never have erased more than the source. */
  private boolean isCopy(RecordedEvent original, @Nullable RecordedEvent copy) {
    staleSnapshots.remove(original.getStream());
    if (copy == null || !ImportedErasures.isErased(original)) {
      return original.equals(copy);
    }
    if (ImportedErasures.isScavenged(original) && !ImportedErasures.isScavenged(copy)) {
      needsScavenge = true;
      if (original.getStream().startsWith("snapshot-")) {
        staleSnapshots.add(original.getStream());
      }
    }
    var erased =
        copy.getEvent().toBuilder().clearData().setMetadata(original.getEvent().getMetadata());
    return original.equals(copy.toBuilder().setEvent(erased).build());
  }

  private static boolean isSystem(RecordedEvent event) {
    return event.getStream().startsWith("$") || event.getEvent().getType().startsWith("$");
  }

  /** Returns whether the target may have an event at a position where the source has none. */
  private boolean fillsGap(@Nullable RecordedEvent copy) {
    if (copy == null) {
      return false;
    }
    String stream = copy.getStream();
    if (next < PostgresEventLog.FIRST_POSITION) {
      // The metadata of an application's stream could hide imported events.
      return stream.startsWith("$") && (!stream.startsWith("$$") || stream.startsWith("$$$"));
    }
    if (stream.equals(PositionedTarget.GAPS)) {
      return copy.getRevision() == next;
    }
    // The source may have removed the event after it was copied.
    return copy.getRevision() < removed.getOrDefault(stream, 0L)
        || copy.getRevision() < removed.merge(stream, source.removedFrom(stream), Math::max);
  }

  private String difference(@Nullable RecordedEvent original, @Nullable RecordedEvent copy) {
    String other = original != null && name(original).equals(name(copy)) ? "a different " : "";
    return "at position %s, the target has %s and the source has %s"
        .formatted(next, name(copy), other + name(original));
  }

  private static String name(@Nullable RecordedEvent event) {
    return event == null ? "no event" : "event " + event.getRevision() + "@" + event.getStream();
  }
}
