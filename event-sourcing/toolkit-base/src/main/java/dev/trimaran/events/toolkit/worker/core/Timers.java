package dev.trimaran.events.toolkit.worker.core;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The pending deadlines of all keys that have no backlog, ordered by due time. */
final class Timers {
  static final Comparator<Item> ORDER =
      Comparator.comparingLong(Item::timeUs).thenComparing(Item::key).thenComparing(Item::type);

  private final TreeSet<Item> ordered = new TreeSet<>(ORDER);
  private final TreeSet<Item> byPosition =
      new TreeSet<>(Comparator.comparingLong(Item::position).thenComparing(ORDER));
  private final Map<String, List<Item>> byKey = new HashMap<>();
  private final DueCount dueCount = new DueCount();

  void replace(String key, List<Item> pending) {
    List<Item> old = pending.isEmpty() ? byKey.remove(key) : byKey.put(key, pending);
    if (old != null) {
      old.forEach(ordered::remove);
      old.forEach(byPosition::remove);
      old.forEach(dueCount::remove);
    }
    ordered.addAll(pending);
    byPosition.addAll(pending);
    pending.forEach(dueCount::add);
  }

  /** Returns the number of deadlines that are due at or before the given time. */
  long countDue(long timeUs) {
    return dueCount.at(timeUs);
  }

  Overdue overdue(long timeUs) {
    return dueCount.summary(timeUs);
  }

  /** Returns the earliest deadline that is due at or before the given time, omitting busy keys. */
  @Nullable Item due(long timeUs, Predicate<String> isBusy) {
    for (Item timer : ordered) {
      if (timer.timeUs() > timeUs) {
        break;
      }
      if (!isBusy.test(timer.key())) {
        return timer;
      }
    }
    return null;
  }

  @Nullable Item earliest(String key) {
    List<Item> pending = byKey.get(key);
    return pending == null ? null : Collections.min(pending, ORDER);
  }

  long earliestUs() {
    return ordered.isEmpty() ? Settings.NEVER : ordered.getFirst().timeUs();
  }

  /** Returns the key of each deadline that is due at or before the given time. */
  List<String> dueKeys(long timeUs) {
    return ordered.stream().takeWhile(timer -> timer.timeUs() <= timeUs).map(Item::key).toList();
  }

  /**
   * Returns the position of the oldest step with a pending deadline, or {@code max} if that is
   * lower.
   */
  long oldestPosition(long max) {
    return byPosition.isEmpty() ? max : Math.min(max, byPosition.getFirst().position());
  }
}
