package dev.trimaran.events.toolkit.worker.core;

import dev.trimaran.base.Checks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The inputs that the cursor has <em>admitted</em>, and that are not finished (rule 15).
 *
 * <pre>
 *   log:   a1  b1  a2  c1  a3  b2  c2  d1        a: a1 (running), a2, a3
 *          ^                       ^             b: b2 (running)
 *          checkpoint              cursor        b1 and c1 are finished
 * </pre>
 *
 * <p>A key enters only together with a call, and leaves with its last input. The window therefore
 * has at most one {@link KeyQueue} for each unit of concurrency, and a stop can record all queued
 * events in that many backlogs. A key in the window has no backlog.
 */
final class Window {
  private final Step step;
  private final Tenure tenure;
  private final Runnable onEmpty;
  private final Map<String, KeyQueue> queues = new LinkedHashMap<>();
  private final Deque<Lane> freeLanes = new ArrayDeque<>();

  /** Creates a window that runs {@code onEmpty} when its last call has returned. */
  Window(Step step, Tenure tenure, Runnable onEmpty) {
    this.step = step;
    this.tenure = tenure;
    this.onEmpty = onEmpty;
  }

  boolean isEmpty() {
    return queues.isEmpty();
  }

  boolean isFull() {
    return queues.size() >= step.concurrency;
  }

  boolean contains(String key) {
    return queues.containsKey(key);
  }

  /** Returns the number of keys whose first input is of the given kind. */
  int count(Admitted.Kind kind) {
    int count = 0;
    for (KeyQueue queue : queues.values()) {
      if (queue.first().kind() == kind) {
        count++;
      }
    }
    return count;
  }

  int unfinishedCalls() {
    int count = 0;
    for (KeyQueue queue : queues.values()) {
      if (queue.lane.hasUnfinishedCall()) {
        count++;
      }
    }
    return count;
  }

  @Nullable Admitted oldest() {
    Admitted oldest = null;
    for (KeyQueue queue : queues.values()) {
      if (oldest == null || queue.first().number() < oldest.number()) {
        oldest = queue.first();
      }
    }
    return oldest;
  }

  /** Returns the lowest position of a matching event, or {@link Long#MAX_VALUE}. */
  long firstPosition(Predicate<Item> matches) {
    return queues.values().stream()
        .mapToLong(queue -> queue.firstPosition(matches))
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /** Returns whether another key can be called. Every key in the window needs room to fail. */
  boolean mayAddKey() {
    int maxKeys = Math.max(Settings.MAX_STUCK, step.concurrency);
    return tenure.mayBeginCall()
        && !tenure.backlogs.isFull()
        && (isEmpty() || tenure.backlogs.all().size() + queues.size() < maxKeys);
  }

  /** Queues an input behind the other inputs of its key, or else calls it. */
  void add(Admitted input) {
    String key = input.item().key();
    KeyQueue queue = queues.get(key);
    if (queue != null) {
      queue.add(input);
      return;
    }
    Lane lane = freeLanes.isEmpty() ? tenure.newLane(this::called) : freeLanes.pop();
    queue = new KeyQueue(step, tenure, key, lane);
    queues.put(key, queue);
    queue.add(input);
    queue.drive();
  }

  void drive() {
    update(KeyQueue::drive);
  }

  /**
   * Turns the queued events into backlogs. A key with an unfinished call stays until it returns.
   */
  void suspend() {
    update(KeyQueue::suspend);
  }

  /** Records that all followed events from a position on may have to be delivered again. */
  void rewind(long position) {
    update(queue -> queue.rewind(position));
  }

  private void update(Consumer<KeyQueue> action) {
    for (Iterator<KeyQueue> each = queues.values().iterator(); each.hasNext(); ) {
      KeyQueue queue = each.next();
      action.accept(queue);
      if (queue.isEmpty()) {
        each.remove();
        freeLanes.push(queue.lane);
      }
    }
  }

  private void called(Task task, Result result) {
    if (task instanceof Task.Call call && result instanceof Result.OfCall outcome) {
      KeyQueue queue = Objects.requireNonNull(queues.get(call.item().key()));
      queue.called(call, outcome);
      if (queue.isEmpty()) {
        queues.remove(queue.key);
        freeLanes.push(queue.lane);
      }
      if (isEmpty()) {
        onEmpty.run();
      }
    }
  }

  void check() {
    Checks.that(queues.size() <= step.concurrency, "the concurrency limits the window's keys");
    queues.values().forEach(KeyQueue::check);
  }
}
