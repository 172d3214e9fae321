package dev.trimaran.events.toolkit.worker.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Delivers the backlogs of as many keys at once as the concurrency allows. Only one turn reads at a
 * time, so that the next turn finds its events in the index that this read has extended.
 */
final class Retrier {
  /** No turn begins while the pages of the running turns have this size. */
  private static final long MAX_BYTES = 32 << 20;

  private final Step step;
  private final Tenure tenure;

  /** The running turns by key. A free slot goes to the first turn, which then becomes the last. */
  private final SequencedMap<String, RetryTurn> running = new LinkedHashMap<>();

  private final Deque<RetryTurn> idle = new ArrayDeque<>();

  Retrier(Step step, Tenure tenure) {
    this.step = step;
    this.tenure = tenure;
  }

  boolean isBusy() {
    return running.values().stream().anyMatch(RetryTurn::isBusy);
  }

  void drive(Set<String> blocked) {
    if (!running.isEmpty()) {
      List.copyOf(running.keySet()).forEach(this::driveTurn);
    }
    if (tenure.backlogs.all().isEmpty() || !hasRoom() || !tenure.mayRetry()) {
      return;
    }
    Backlogs.Backlog backlog =
        tenure.backlogs.due(each ->
            !each.isUnrouted() && !blocked.contains(each.key) && !running.containsKey(each.key));
    if (backlog != null) {
      RetryTurn turn = idle.isEmpty() ? new RetryTurn(step, tenure) : idle.pop();
      running.put(backlog.key, turn);
      turn.begin(backlog);
    }
  }

  private void driveTurn(String key) {
    RetryTurn turn = Objects.requireNonNull(running.get(key));
    boolean wasCalling = turn.isCalling();
    turn.drive();
    if (!turn.isBusy()) {
      running.remove(key);
      idle.push(turn);
    } else if (!wasCalling && turn.isCalling()) {
      running.putLast(key, turn);
    }
  }

  private boolean hasRoom() {
    return running.size() < step.concurrency
        && running.values().stream().noneMatch(RetryTurn::isFetching)
        && running.values().stream().mapToLong(RetryTurn::bytes).sum() < MAX_BYTES;
  }
}
