package dev.trimaran.client.api;

import java.util.List;

/**
 * The result of a health check.
 *
 * @param problems a description of each system that does not serve this client, and of each blocked
 *     job
 */
public record Health(List<String> problems) {
  public Health {
    problems = List.copyOf(problems);
  }

  /** Returns whether there are no problems. */
  public boolean isHealthy() {
    return problems.isEmpty();
  }
}
