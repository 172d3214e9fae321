package dev.trimaran.simulation;

import dev.trimaran.base.Checks;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The event queue and the virtual clock. The queue is a binary heap over parallel arrays, ordered
 * by time. Events with the same time run in the order in which they were scheduled, which keeps the
 * simulation deterministic.
 */
final class Scheduler {

  private long[] times = new long[256];
  private long[] orders = new long[256];
  private long[] tokens = new long[256];
  private @Nullable ScheduledEvent[] events = new ScheduledEvent[256];
  private @Nullable Incarnation[] owners = new Incarnation[256];
  private int size;
  private long nextOrder;
  private long now;

  /** Returns the virtual time since the start of the simulation, in nanoseconds. */
  long now() {
    return now;
  }

  /**
   * Schedules an event to run {@code delay} nanoseconds from now. The event is not tied to any
   * node, so crashes and pauses do not affect it.
   */
  void schedule(long delay, ScheduledEvent event, long token) {
    schedule(delay, event, token, null);
  }

  /**
   * Schedules an event that belongs to the process {@code owner}. The event is dropped if that
   * process has crashed, and is deferred while that process is paused.
   *
   * @param delay the delay in nanoseconds, which must not be negative
   */
  void schedule(long delay, ScheduledEvent event, long token, @Nullable Incarnation owner) {
    Checks.that(delay >= 0, "an event must not be scheduled in the past", delay, now);
    if (size == times.length) {
      grow();
    }
    long time = now + Math.min(delay, Long.MAX_VALUE - now);
    int hole = size++;
    while (hole > 0) {
      int parent = (hole - 1) >>> 1;
      if (times[parent] <= time) {
        break; // the event that was scheduled first runs first
      }
      move(parent, hole);
      hole = parent;
    }
    set(hole, time, nextOrder++, token);
    events[hole] = event;
    owners[hole] = owner;
  }

  /** Returns the time of the next event, or {@link Long#MAX_VALUE} if there is none. */
  long nextTime() {
    return size == 0 ? Long.MAX_VALUE : times[0];
  }

  /**
   * Advances the clock to the next event and runs it.
   *
   * @return false if the event did nothing, because it was canceled or because the process that
   *     owns it has crashed or is paused
   */
  boolean runNext() {
    ScheduledEvent event = Objects.requireNonNull(events[0], "no event is left");
    Checks.that(times[0] >= now, "time must not move backward", times[0], now);
    now = times[0];
    long token = tokens[0];
    Incarnation owner = owners[0];
    removeFirst();
    if (owner != null && !owner.accepts(event, token)) {
      return false;
    }
    return event.run(token);
  }

  /** Advances the clock to {@code time}. No event may be due before then. */
  void advanceTo(long time) {
    Checks.that(
        time >= now && nextTime() >= time,
        "the clock must not move backward or skip an event",
        time,
        nextTime());
    now = time;
  }

  private void removeFirst() {
    int last = --size;
    long time = times[last];
    long order = orders[last];
    int hole = 0;
    int child = 1;
    while (child < last) {
      int right = child + 1;
      if (right < last && isBefore(times[right], orders[right], child)) {
        child = right;
      }
      if (!isBefore(times[child], orders[child], time, order)) {
        break;
      }
      move(child, hole);
      hole = child;
      child = 2 * hole + 1;
    }
    move(last, hole);
    events[last] = null;
    owners[last] = null;
  }

  private boolean isBefore(long time, long order, int slot) {
    return isBefore(time, order, times[slot], orders[slot]);
  }

  private static boolean isBefore(long time, long order, long otherTime, long otherOrder) {
    return time < otherTime || (time == otherTime && order < otherOrder);
  }

  private void move(int from, int to) {
    set(to, times[from], orders[from], tokens[from]);
    events[to] = events[from];
    owners[to] = owners[from];
  }

  private void set(int slot, long time, long order, long token) {
    times[slot] = time;
    orders[slot] = order;
    tokens[slot] = token;
  }

  private void grow() {
    int length = times.length * 2;
    times = Arrays.copyOf(times, length);
    orders = Arrays.copyOf(orders, length);
    tokens = Arrays.copyOf(tokens, length);
    events = Arrays.copyOf(events, length);
    owners = Arrays.copyOf(owners, length);
  }
}
