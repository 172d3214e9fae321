package dev.trimaran.chaos.process.scenario;

import java.util.Locale;

/** The kind of fault that a run injects, and its target. */
public enum Scenario {
  /** Kills the leader with SIGKILL and restarts it some time after the cluster has recovered. */
  KILL_LEADER,
  /**
   * Kills a random server with SIGKILL and restarts it some time after the cluster has recovered.
   */
  KILL_RANDOM,
  /**
   * Kills random servers in quick succession. At times a majority is down, and some servers are
   * killed while they are still starting.
   */
  KILL_STORM,
  /**
   * Pauses the leader with SIGSTOP for five seconds. Reads are sent to the paused server just
   * before and just after it resumes, to check that it does not return stale data.
   */
  PAUSE_LEADER;

  /** Returns the name as written on the command line, such as {@code kill-leader}. */
  public String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
