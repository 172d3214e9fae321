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
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an event has been erased since a reader received it. The notice of an erasure
 * comes later in the log, so an event with a subject needs a recent read before its delivery. A
 * fast reader has that read in its page. A slow reader repeats it for about as many events as it
 * delivers in a second. This class is thread-safe, and keeps no event data.
 */
public final class HeldEvents {
  /** How long after a read its personal data may be delivered. */
  public static final long MAX_AGE_MS = 1_000;

  /** A read is repeated at this age, which leaves time to begin the delivery. */
  private static final long RECHECK_MS = MAX_AGE_MS / 2;

  private static final int MIN_WINDOW = 4;

  /** A discarded check only costs another read. */
  private static final int MAX_CHECKS = 8 * Read.MAX_EVENTS;

  private record Check(long atMs, boolean isErased) {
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
  private static boolean isErasable(RecordedEvent event) {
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
      personal.forEach(event -> put(event.position(), new Check(atMs, Shredded.is(event))));
      while (checks.size() > MAX_CHECKS
          || (!checks.isEmpty() && atMs - checks.firstEntry().getValue().atMs() >= MAX_AGE_MS)) {
        checks.pollFirstEntry();
      }
    }
  }

  private synchronized Check put(long position, Check check) {
    hasSeenSubject = true;
    checks.putLast(position, check);
    return check;
  }

  /** Returns the event, without its data if that has been erased. This method may read the log. */
  public RecordedEvent current(RecordedEvent event) {
    return current(event, 1);
  }

  /** Like {@link #current(RecordedEvent)}, for a reader that delivers one of several partitions. */
  public RecordedEvent current(RecordedEvent event, int partitions) {
    return isErasable(event) ? check(event.position(), partitions).applyTo(event) : event;
  }

  /**
   * Returns whether the event at a position, which has a subject, is erased. This method may read
   * the log.
   */
  public boolean isErased(long position) {
    return check(position, 1).isErased();
  }

  /** Like {@link #current(RecordedEvent)}, but returns null instead of reading the log. */
  public @Nullable RecordedEvent known(RecordedEvent event) {
    if (!isErasable(event)) {
      return event;
    }
    Check check = recent(event.position(), MAX_AGE_MS);
    return check == null ? null : check.applyTo(event);
  }

  private synchronized @Nullable Check recent(long position, long maxAgeMs) {
    Check check = checks.get(position);
    if (check == null || clockMs.getAsLong() - check.atMs() >= maxAgeMs) {
      return null;
    }
    used++;
    return check;
  }

  /** Parallel calls find their checks expired together, and only the first reads a large window. */
  private synchronized int takeWindow(int partitions) {
    long events = Math.max(2 * used, MIN_WINDOW) * partitions;
    used = 0;
    return (int) Math.min(events, request.maxEvents());
  }

  private Check check(long position, int partitions) {
    Check recent = recent(position, RECHECK_MS);
    if (recent != null) {
      return recent;
    }
    // A query also finds the events of a deleted or truncated stream.
    Page page = log.read(request.upToDate().from(position).atMost(takeWindow(partitions)));
    // With the time before the read, a slow log would need one read for each event.
    long nowMs = clockMs.getAsLong();
    add(page.events(), nowMs);
    // An absent event counts as erased, because a scavenge may have followed its erasure.
    boolean isErased =
        page.events().stream()
            .noneMatch(stored -> stored.position() == position && !Shredded.is(stored));
    return put(position, new Check(nowMs, isErased));
  }
}
