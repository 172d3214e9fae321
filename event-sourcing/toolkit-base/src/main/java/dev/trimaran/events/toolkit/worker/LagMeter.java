package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Remaining;
import dev.trimaran.events.toolkit.worker.core.Settings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures the lag of any kind of worker. The cursor does not read while it waits for a call, so
 * the meter reads the log itself. This class is not thread-safe.
 */
public final class LagMeter {

  /** The rate at which reports may read events in order to count them. */
  private static final int EVENTS_PER_MS = 4;

  /** The time that a count uses up in addition, because a busy worker reports after each page. */
  private static final long COUNT_MS = 100;

  /** The unused time that counts may make up for, so that occasional reports are all exact. */
  private static final long BURST_MS = 1_000;

  private final EventLog log;
  private final WorkerClock clock;

  // The events from the checkpoint on.
  private long events;
  private long oldestUs = Settings.NEVER;
  private boolean isEstimated;
  private long nextCountMs = Long.MIN_VALUE;
  private long nextReadMs = Long.MIN_VALUE;

  // The position and timestamp of the oldest backlog.
  private long backlogFrom = Settings.NEVER;
  private long backlogUs = Settings.NEVER;
  private long nextBacklogReadMs = Long.MIN_VALUE;

  public LagMeter(EventLog log, WorkerClock clock) {
    this.log = log;
    this.clock = clock;
  }

  /**
   * Measures a lag once.
   *
   * @throws EventLogException if the log fails
   */
  public static Lag measure(EventLog log, WorkerClock clock, Remaining remaining) {
    var meter = new LagMeter(log, clock);
    meter.count(remaining.coverage());
    meter.readBacklogTime(remaining.backlogFrom());
    return meter.lag(remaining);
  }

  /** Returns the lag for the listeners. While the log fails, the last known lag keeps aging. */
  public Lag report(Notice.Progressed progress, Remaining remaining) {
    events = Math.max(0, events - progress.events());
    try {
      if (progress.isCaughtUp()) {
        adopt(new EventCount(log));
      } else if (clock.nowMs() >= nextCountMs) {
        count(remaining.coverage());
      } else if (clock.nowMs() >= nextReadMs) {
        readOldest(remaining.coverage());
      } else {
        isEstimated = true;
      }
      if (remaining.backlogFrom() == Settings.NEVER || clock.nowMs() >= nextBacklogReadMs) {
        readBacklogTime(remaining.backlogFrom());
      }
    } catch (EventLogException e) {
      // The worker's own reads report the outage. Each attempt delays those reports by a timeout.
      nextCountMs = clock.nowMs() + BURST_MS;
      nextReadMs = nextCountMs;
      nextBacklogReadMs = nextCountMs;
      isEstimated = true;
      if (events == 0) {
        events = progress.behind();
      }
    }
    return lag(remaining);
  }

  private void count(Coverage coverage) {
    var count = new EventCount(log);
    requests(coverage).forEach(count::addAll);
    adopt(count);
    nextCountMs =
        Math.max(nextCountMs, clock.nowMs() - BURST_MS) + COUNT_MS + count.cost() / EVENTS_PER_MS;
    nextReadMs = clock.nowMs() + COUNT_MS;
  }

  private void adopt(EventCount count) {
    events = count.events();
    oldestUs = count.oldestUs();
    isEstimated = count.isEstimated();
  }

  private void readOldest(Coverage coverage) {
    var first = new EventCount(log);
    requests(coverage).forEach(first::addFirst);
    nextReadMs = clock.nowMs() + COUNT_MS;
    if (first.events() == 0) {
      adopt(first);
    } else {
      events = Math.max(events, first.events());
      oldestUs = first.oldestUs();
      isEstimated = true;
    }
  }

  /** After a rollback, a missed type waits from an earlier position than the other types. */
  private static List<Read> requests(Coverage coverage) {
    if (coverage.types().isEmpty()) {
      return List.of(Read.matching(EventQuery.ALL).from(coverage.position()));
    }
    Map<Long, List<String>> typesFrom = new TreeMap<>();
    for (String type : coverage.types()) {
      long from =
          Math.min(coverage.position(), coverage.missed().getOrDefault(type, Long.MAX_VALUE));
      typesFrom.computeIfAbsent(from, _ -> new ArrayList<>()).add(type);
    }
    List<Read> requests = new ArrayList<>();
    typesFrom.forEach((from, types) ->
        requests.add(
            Read.matching(new EventQuery(List.of(new EventQuery.Item(types, List.of()))))
                .from(from)));
    return requests;
  }

  /** The backlog of a failed deadline begins at an event of any type that followed the deadline. */
  private void readBacklogTime(long from) {
    if (from == Settings.NEVER) {
      backlogUs = Settings.NEVER;
    } else if (from != backlogFrom || backlogUs == Settings.NEVER) {
      var first = new EventCount(log);
      first.addFirst(Read.matching(EventQuery.ALL).from(from));
      backlogUs = first.oldestUs();
      nextBacklogReadMs = clock.nowMs() + COUNT_MS;
    }
    backlogFrom = from;
  }

  private Lag lag(Remaining remaining) {
    long sinceUs = events == 0 ? backlogUs : Math.min(oldestUs, backlogUs);
    if (remaining.overdue() > 0) {
      sinceUs = Math.min(sinceUs, remaining.dueUs());
    }
    Duration age = Duration.ZERO;
    Instant now = clock.wall().instant();
    if (sinceUs < WorkerClock.micros(now)) {
      age = Duration.between(Instant.EPOCH.plus(sinceUs, ChronoUnit.MICROS), now);
    }
    return new Lag(
        events + remaining.ranges(),
        remaining.overdue(),
        age,
        isEstimated || remaining.ranges() > 0);
  }
}
