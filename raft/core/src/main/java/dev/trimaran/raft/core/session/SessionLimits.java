package dev.trimaran.raft.core.session;

import dev.trimaran.base.Checks;

/**
 * The limits of a session table. All nodes of a group must use the same limits, because the limits
 * determine which commands are applied.
 *
 * @param maxSessions the maximum number of sessions; opening one more evicts the least recently
 *     used session
 * @param maxWindow the maximum distance between a command's sequence number and the lowest
 *     unacknowledged sequence number of its session; commands beyond this window are rejected
 */
public record SessionLimits(int maxSessions, int maxWindow) {

  public static final SessionLimits DEFAULT = new SessionLimits(4096, 1 << 16);

  public SessionLimits {
    Checks.argument(maxSessions > 0, "maxSessions must be positive");
    Checks.argument(maxWindow > 0, "maxWindow must be positive");
  }
}
