package dev.trimaran.raft.node.model;

import java.io.IOException;

/**
 * Thrown by a state machine that cannot use its snapshot but can rebuild its state from the log.
 * For example, one of the state machine's own files may be missing or may have been written by
 * another release. Before throwing this exception, the state machine must discard all state,
 * including anything partly restored.
 *
 * <p>A node with {@code Retention.KEEP} then replays the log from the first entry. A node that
 * compacts its log fails to start.
 */
public final class ReplayNeededException extends IOException {

  private static final long serialVersionUID = 1L;

  public ReplayNeededException(String reason) {
    super(reason);
  }
}
