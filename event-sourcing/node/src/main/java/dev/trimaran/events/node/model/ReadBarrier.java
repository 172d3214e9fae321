package dev.trimaran.events.node.model;

import java.util.concurrent.CompletableFuture;

/**
 * Waits until this node has applied all committed log entries, so that a following read is
 * linearizable.
 */
@FunctionalInterface
public interface ReadBarrier {

  /**
   * Returns a future that completes when this node has applied everything that was committed at the
   * time of the call.
   */
  CompletableFuture<Long> reached();

  /**
   * Returns whether this node knows, without contacting other nodes, that it has applied everything
   * committed.
   */
  default boolean isReached() {
    return false;
  }
}
