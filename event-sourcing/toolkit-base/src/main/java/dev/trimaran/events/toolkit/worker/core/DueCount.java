package dev.trimaran.events.toolkit.worker.core;

import java.util.Objects;
import java.util.TreeMap;

/** Counts the overdue deadlines. Each count visits only the due times since the previous count. */
final class DueCount {
  private final TreeMap<Long, Integer> byTimeUs = new TreeMap<>();
  private long countedUs = Long.MIN_VALUE;

  /** Invariant: the number of deadlines that are due at or before {@code countedUs}. */
  private long count;

  void add(Item timer) {
    byTimeUs.merge(timer.timeUs(), 1, Integer::sum);
    if (timer.timeUs() <= countedUs) {
      count++;
    }
  }

  void remove(Item timer) {
    byTimeUs.computeIfPresent(timer.timeUs(), (_, timers) -> timers == 1 ? null : timers - 1);
    if (timer.timeUs() <= countedUs) {
      count--;
    }
  }

  long at(long timeUs) {
    if (timeUs >= countedUs) {
      count += between(countedUs, timeUs);
    } else {
      count -= between(timeUs, countedUs); // The wall clock has gone back.
    }
    countedUs = timeUs;
    return count;
  }

  Overdue summary(long timeUs) {
    return new Overdue(
        at(timeUs),
        byTimeUs.isEmpty() ? Settings.NEVER : byTimeUs.firstKey(),
        Objects.requireNonNullElse(byTimeUs.higherKey(timeUs), Settings.NEVER));
  }

  private long between(long afterUs, long untilUs) {
    return byTimeUs.subMap(afterUs, false, untilUs, true).values().stream()
        .mapToLong(Integer::longValue)
        .sum();
  }
}
