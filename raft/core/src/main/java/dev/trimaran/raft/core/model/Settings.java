package dev.trimaran.raft.core.model;

import java.util.Set;

/**
 * The immutable settings of a consensus core.
 *
 * @param bugs the deliberate bugs that a test has enabled; empty in production
 */
public record Settings(RaftLimits limits, Set<PlantedBug> bugs) {

  public Settings {
    bugs = Set.copyOf(bugs);
  }
}
