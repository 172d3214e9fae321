package dev.trimaran.cache.node.execution;

import java.util.ArrayDeque;

/**
 * A FIFO queue of replies that wait until the append-only log is as durable as the sync policy
 * requires.
 */
final class DurabilityQueue {

  private record Waiter(Runnable task, long until) {}

  private final ArrayDeque<Waiter> waiting = new ArrayDeque<>();

  /** Runs {@code task} once the first {@code until} logged requests are durable. */
  void add(Runnable task, long until) {
    waiting.add(new Waiter(task, until));
  }

  /**
   * Runs the tasks that were waiting for the first {@code durableCount} logged requests, or fewer,
   * to become durable.
   */
  void release(long durableCount) {
    while (!waiting.isEmpty() && waiting.getFirst().until() <= durableCount) {
      waiting.removeFirst().task().run();
    }
  }
}
