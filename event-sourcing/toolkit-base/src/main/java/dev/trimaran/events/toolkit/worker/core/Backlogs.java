package dev.trimaran.events.toolkit.worker.core;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The waiting inputs of the stuck keys. While a key has a backlog, only the {@link Retrier}
 * delivers its inputs, which keeps them in order. A backlog is a range of positions, so it takes
 * little memory. The backlog of an unreadable event belongs to {@link Holds} instead.
 */
final class Backlogs {

  /** The events of a key from position {@code from} through {@code last}, and its deadlines. */
  static final class Backlog {
    final String key;
    long from;
    long last;

    /** Why the first input has failed, or null if it has not been tried. */
    @Nullable String reason;

    String input = "";
    Obstacle obstacle = new Obstacle.FailedCall();
    MissedPrefix prefix = MissedPrefix.NONE;
    int attempts;

    /** The time of the next turn on both clocks, or {@link Settings#NEVER}. */
    long dueMs;

    long dueUs;
    boolean isRequested;
    boolean skips;
    @Nullable Payload previous;
    List<Item> timers = List.of();

    Backlog(String key, long from, long last) {
      this.key = key;
      this.from = from;
      this.last = last;
    }

    StoredBacklog stored() {
      return new StoredBacklog(key, from, reason, input, obstacle, prefix);
    }

    /** Returns whether the key is a stream whose events have not reached their processes. */
    boolean isUnrouted() {
      return obstacle instanceof Obstacle.UnreadableEvent;
    }

    boolean isReleased() {
      return isUnrouted() && reason == null;
    }

    /** Requested retries come first, and then the most overdue. */
    long turnMs() {
      if (isReleased()) {
        return Settings.NEVER; // The cursor delivers this backlog.
      }
      return isRequested ? Long.MIN_VALUE : dueMs;
    }
  }

  private final Step step;
  private final Runnable markUnsaved;
  private final Map<String, Backlog> all = new LinkedHashMap<>();

  /** No backlog is due before this time, which saves a search for each input. */
  private long earliestMs = Long.MIN_VALUE;

  private long releases;

  Backlogs(Step step, Runnable markUnsaved) {
    this.markUnsaved = markUnsaved;
    this.step = step;
  }

  void restore(StoredBacklog stored, long position) {
    var backlog = new Backlog(stored.key(), stored.position(), position - 1);
    backlog.reason = stored.reason();
    backlog.input = stored.input();
    backlog.obstacle = stored.obstacle();
    backlog.prefix = stored.prefix();
    all.put(backlog.key, backlog);
    // Rule 11: this holder may be able to read what its predecessor could not.
    boolean isDue = stored.reason() == null || !(stored.obstacle() instanceof Obstacle.FailedCall);
    schedule(backlog, isDue ? 0 : step.settings.retryDelayMs().applyAsLong(0));
  }

  @Nullable Backlog get(String key) {
    return all.get(key);
  }

  Collection<Backlog> all() {
    return all.values();
  }

  /** Returns a number that increases when a stream stops waiting at an unreadable event. */
  long releases() {
    return releases;
  }

  /** A released stream does not count, because the cursor must run to end its backlog. */
  boolean isFull() {
    return all.size() >= Settings.MAX_STUCK
        && all().stream().filter(backlog -> !backlog.isReleased()).count() >= Settings.MAX_STUCK;
  }

  /** Returns the backlog that an item must join: that of its stream, or else that of its key. */
  @Nullable Backlog of(Item item) {
    Backlog stream = all.get(item.streamKey());
    if (stream != null && !stream.isReleased() && stream.from <= item.position()) {
      return stream;
    }
    return item.payload() instanceof Payload.Unreadable ? null : all.get(item.key());
  }

  /** Adds an event to a backlog. */
  void defer(Backlog backlog, Item event) {
    long position = event.position();
    if (!step.settings.ignoresDuplicates() && position < backlog.stored().from(event.type())) {
      backlog.prefix = backlog.prefix.with(event, backlog.from);
    }
    backlog.last = Math.max(backlog.last, position);
    if (position < backlog.from) {
      // A missed event precedes the failed event, so a request to skip must not apply to it.
      moveTo(backlog, position);
      backlog.previous = null;
    }
  }

  /** Returns a key's backlog, extended to {@code last}. A new backlog starts at {@code from}. */
  Backlog open(String key, long from, long last) {
    Backlog backlog = all.computeIfAbsent(key, _ -> new Backlog(key, from, last));
    backlog.last = Math.max(backlog.last, last);
    return backlog;
  }

  /** Records a failure, which makes the key stuck. */
  void failed(Backlog backlog, int attempt, Result.Threw failure) {
    StoredBacklog before = backlog.stored();
    if (!backlog.isUnrouted()) {
      backlog.obstacle =
          failure.isUnreadable() ? new Obstacle.UnreadableState() : new Obstacle.FailedCall();
    }
    // A message that differs at each attempt must not cause a checkpoint each time.
    if (backlog.reason == null || Integer.bitCount(attempt) == 1) {
      backlog.reason = failure.reason();
    }
    if (!backlog.input.equals(failure.input())) {
      backlog.skips = false;
    }
    backlog.input = failure.input();
    backlog.attempts = attempt;
    backlog.previous = null;
    schedule(backlog, step.settings.retryDelayMs().applyAsLong(attempt));
    step.effects.add(
        new Notice.KeyStuck(
            backlog.stored(), failure.cause(), attempt, backlog.dueMs != Settings.NEVER));
    if (!before.equals(backlog.stored())) {
      markUnsaved.run();
    }
  }

  /** Continues a backlog with an input that has not failed. */
  void moveTo(Backlog backlog, long position) {
    if (backlog.isUnrouted() && backlog.reason != null) {
      releases++;
    }
    backlog.from = position;
    backlog.reason = null;
    backlog.input = "";
    backlog.attempts = 0;
    backlog.isRequested = false;
    backlog.skips = false;
    schedule(backlog, 0);
    markUnsaved.run();
  }

  void schedule(Backlog backlog, long delayMs) {
    boolean never = delayMs == Settings.NEVER;
    backlog.dueMs = never ? Settings.NEVER : step.nowMs + delayMs;
    backlog.dueUs = never ? Settings.NEVER : step.wallUs + delayMs * 1_000;
    earliestMs = Math.min(earliestMs, backlog.dueMs);
  }

  void request(WorkerInput.Retry request) {
    Backlog backlog = all.get(request.key());
    if (backlog != null
        && backlog.from == request.position()
        && backlog.input.equals(request.input())) {
      backlog.isRequested = true;
      if (request.skip()) {
        backlog.skips = true;
      }
      backlog.dueUs = step.wallUs;
      earliestMs = Long.MIN_VALUE;
    }
  }

  /** Returns the backlog whose turn it is, among the eligible backlogs. */
  @Nullable Backlog due(Predicate<Backlog> isEligible) {
    if (step.nowMs < earliestMs) {
      return null;
    }
    earliestMs = all().stream().mapToLong(Backlog::turnMs).reduce(Settings.NEVER, Math::min);
    return all().stream()
        .filter(backlog -> backlog.turnMs() <= step.nowMs && isEligible.test(backlog))
        .min(Comparator.comparingLong(Backlog::turnMs))
        .orElse(null);
  }

  void remove(Backlog backlog) {
    all.remove(backlog.key);
    markUnsaved.run();
  }
}
