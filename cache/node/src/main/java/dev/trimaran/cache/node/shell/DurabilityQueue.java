package dev.trimaran.cache.node.shell;

import java.util.ArrayDeque;

/**
 * A FIFO queue of tasks that wait for the append-only log to be written or synced, as required by
 * the {@code appendfsync} policy. A typical task sends the reply to a write command.
 */
final class DurabilityQueue {

  private record Waiter(Runnable task, long until) {}

  private final ArrayDeque<Waiter> waiting = new ArrayDeque<>();

  /** Runs {@code task} once the first {@code until} logged requests are durable. */
  void add(Runnable task, long until) {
    waiting.add(new Waiter(task, until));
  }

  /**
   * Runs every queued task whose requests have become durable.
   *
   * @param durableCount the number of logged requests that are now durable
   */
  void release(long durableCount) {
    while (!waiting.isEmpty() && waiting.getFirst().until() <= durableCount) {
      waiting.removeFirst().task().run();
    }
  }
}
