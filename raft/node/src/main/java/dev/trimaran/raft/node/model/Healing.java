package dev.trimaran.raft.node.model;

import java.util.concurrent.CompletableFuture;

/**
 * Controls the scrub of one node, which verifies the node's files in the background and repairs
 * those that are damaged. The scrub follows {@link ScrubPolicy#DEFAULT} unless it is given another
 * policy. All methods are thread-safe.
 */
public interface Healing {

  /** Replaces the schedule. The time until the first pass is counted from this call. */
  void schedule(ScrubPolicy policy);

  /**
   * Starts a pass now, or as soon as the running pass has ended.
   *
   * @return a future that completes when the pass has ended, with the number of damaged files that
   *     it found. Their repairs may still be running. The future fails if the node stops.
   */
  CompletableFuture<Integer> scrub();

  /** Adds files that the state machine keeps for itself to every future pass. */
  void include(ScrubbedFiles files);

  /** Returns the current metrics. */
  HealingMetrics metrics();
}
