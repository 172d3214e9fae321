package dev.trimaran.events.node.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the commands for each stream in order. If the submission of a command is delayed, later
 * commands for the same stream wait until that command has been submitted. This class is
 * thread-safe.
 */
final class StreamQueue {

  /**
   * For each stream, a future for the last command in its queue. The future completes when that
   * command has been submitted.
   */
  private final Map<String, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

  /** Returns whether no command is waiting for any stream. */
  boolean isEmpty() {
    return last.isEmpty();
  }

  /** Returns whether a command is waiting for any of the given streams. */
  boolean containsAny(Set<String> streams) {
    return streams.stream().anyMatch(last::containsKey);
  }

  /**
   * Adds a command to the queues of its streams.
   *
   * @param submitted a future that the caller completes once the command has been submitted,
   *     regardless of its result
   * @return a future that completes when all earlier commands for these streams have been submitted
   */
  synchronized CompletableFuture<Void> join(
      Set<String> streams, CompletableFuture<Void> submitted) {
    List<CompletableFuture<Void>> predecessors = new ArrayList<>();
    for (String stream : streams) {
      CompletableFuture<Void> previous = last.put(stream, submitted);
      if (previous != null) {
        predecessors.add(previous);
      }
    }
    submitted.thenRun(() -> streams.forEach(stream -> last.remove(stream, submitted)));
    return CompletableFuture.allOf(predecessors.toArray(CompletableFuture[]::new));
  }
}
