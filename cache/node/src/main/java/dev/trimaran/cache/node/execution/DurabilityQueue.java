package dev.trimaran.cache.node.execution;

import java.util.ArrayDeque;

/**
 * A FIFO queue of replies that wait until the append-only log is as durable as the sync policy
 * requires.
 */
final class DurabilityQueue {

  private record Waiter(Runnable then, long until) {}

  private final ArrayDeque<Waiter> waiting = new ArrayDeque<>();

  /** Runs {@code then} once the first {@code until} logged requests are durable. */
  void add(Runnable then, long until) {
    waiting.add(new Waiter(then, until));
  }

  /**
   * Runs the tasks that were waiting for the first {@code safe} logged requests, or fewer, to
   * become durable.
   */
  void release(long safe) {
    while (!waiting.isEmpty() && waiting.getFirst().until() <= safe) {
      waiting.removeFirst().then().run();
    }
  }
}
