package dev.trimaran.raft.node.model;

import java.io.IOException;

/**
 * Thrown by a state machine that cannot use its snapshot for a recoverable reason, for example
 * because a file derived from the log is missing or was written by another release. The state
 * machine must be empty when it throws this. A node with {@code Retention.KEEP} then replays the
 * log from the first entry. Any other node fails to start.
 */
public final class ReplayNeededException extends IOException {

  private static final long serialVersionUID = 1L;

  public ReplayNeededException(String why) {
    super(why);
  }
}
