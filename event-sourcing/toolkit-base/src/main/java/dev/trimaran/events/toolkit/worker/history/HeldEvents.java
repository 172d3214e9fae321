package dev.trimaran.events.toolkit.worker.history;

import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an event has been erased since a reader received it. No log announces an
 * erasure to its readers, so an event with a subject needs a recent read before its delivery. A
 * fast reader has that read in its page. A slow reader repeats it for about as many events as it
 * delivers in a second. This class is thread-safe, and keeps no event data.
 */
public final class HeldEvents {
  /** How long after a read its personal data may be delivered. */
  public static final long MAX_AGE_MS = 1_000;

  /** A read is repeated at this age, which leaves time to begin the delivery. */
  public static final long RECHECK_MS = MAX_AGE_MS / 2;

  private static final int MIN_WINDOW = 4;

  /** A discarded check only costs another read. */
  private static final int MAX_CHECKS = 8 * Read.MAX_EVENTS;

  private record Check(UUID id, long atMs, boolean isErased) {
    RecordedEvent applyTo(RecordedEvent event) {
      return isErased ? SubjectMetadata.erased(event) : event;
    }
  }

  private final EventLog log;
  private final Read request;
  private final LongSupplier clockMs;

  /** The recent checks by position, oldest first. */
  private final SequencedMap<Long, Check> checks = new LinkedHashMap<>();

  /** The number of checks that were used since the last read, which measures the reader's speed. */
  private long used;

  private volatile boolean hasSeenSubject;

  /** Creates an instance for the events that a forward read of a query returns. */
  public HeldEvents(EventLog log, Read request, LongSupplier clockMs) {
    this.log = log;
    this.request = request;
    this.clockMs = clockMs;
  }

  /** Returns whether an event has data that an erasure can remove. */
  public static boolean isErasable(RecordedEvent event) {
    return SubjectMetadata.hasSubject(event) && !Shredded.is(event);
  }

  public boolean hasSeenSubject() {
    return hasSeenSubject;
  }

  /** Records the events that the log has returned at the given time or later. */
  public void add(List<RecordedEvent> events, long atMs) {
    List<RecordedEvent> personal = events.stream().filter(SubjectMetadata::hasSubject).toList();
    synchronized (this) {
      used = 0;
      personal.forEach(event -> put(event, atMs, Shredded.is(event)));
      while (checks.size() > MAX_CHECKS
          || (!checks.isEmpty() && atMs - checks.firstEntry().getValue().atMs() >= MAX_AGE_MS)) {
        checks.pollFirstEntry();
      }
    }
  }

  private synchronized Check put(RecordedEvent event, long atMs, boolean isErased) {
    hasSeenSubject = true;
    var check = new Check(event.id(), atMs, isErased);
    checks.putLast(event.position(), check);
    return check;
  }

  /** Returns the event, without its data if that has been erased. This method may read the log. */
  public RecordedEvent current(RecordedEvent event) {
    return current(event, 1);
  }

  /** Like {@link #current(RecordedEvent)}, for a reader that delivers one of several partitions. */
  public RecordedEvent current(RecordedEvent event, int partitions) {
    RecordedEvent known = known(event, RECHECK_MS);
    return known != null ? known : readAgain(event, window(partitions)).applyTo(event);
  }

  /** Like {@link #current(RecordedEvent)}, but returns null instead of reading the log. */
  public @Nullable RecordedEvent known(RecordedEvent event) {
    return known(event, MAX_AGE_MS);
  }

  private @Nullable RecordedEvent known(RecordedEvent event, long maxAgeMs) {
    if (!isErasable(event)) {
      return event;
    }
    long nowMs = clockMs.getAsLong();
    synchronized (this) {
      Check check = checks.get(event.position());
      if (check == null || !check.id().equals(event.id()) || nowMs - check.atMs() >= maxAgeMs) {
        return null;
      }
      used++;
      return check.applyTo(event);
    }
  }

  private synchronized int window(int partitions) {
    return (int) Math.min(Math.max(2 * used, MIN_WINDOW) * partitions, request.maxEvents());
  }

  private Check readAgain(RecordedEvent event, int window) {
    // A query also finds the events of a deleted or truncated stream.
    Page page = log.read(request.upToDate().from(event.position()).atMost(window));
    // With the time before the read, a slow log would never allow a delivery.
    long nowMs = clockMs.getAsLong();
    add(page.events(), nowMs);
    // An absent event counts as erased, because a scavenge may have followed its erasure.
    boolean isReadable =
        page.events().stream()
            .anyMatch(stored ->
                stored.position() == event.position()
                    && stored.id().equals(event.id())
                    && !Shredded.is(stored));
    return put(event, nowMs, !isReadable);
  }
}
