package dev.trimaran.raft.core.session;

import dev.trimaran.base.Checks;

/**
 * The limits of a session table. All nodes of a group must use the same limits, because they
 * determine which commands are applied.
 *
 * @param maxSessions the maximum number of sessions; opening another evicts the least recently used
 * @param maxWindow how far a sequence number may exceed the session's low-water mark; commands
 *     beyond the window are rejected
 */
public record SessionLimits(int maxSessions, int maxWindow) {

  public static final SessionLimits DEFAULT = new SessionLimits(4096, 1 << 16);

  public SessionLimits {
    Checks.argument(maxSessions > 0, "maxSessions must be positive");
    Checks.argument(maxWindow > 0, "maxWindow must be positive");
  }
}
