package dev.trimaran.events.toolkit.projection;

import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a newer version has built a projection's tables. That is normal during a rolling
 * deployment. It needs attention only if no newer instance holds the lease, because the tables then
 * stop changing.
 */
final class Supersession {
  private final ProjectionRegistry registry;
  private final Projection projection;
  private volatile @Nullable ProjectionException reason;

  // Observations happen one at a time, and only they use these fields.
  /** When to warn if the lease stays free, or null while it is held. */
  private @Nullable Instant warning;

  private boolean hasWarned;

  Supersession(ProjectionRegistry registry, Projection projection) {
    this.registry = registry;
    this.projection = projection;
  }

  /**
   * Records the current generation, and returns whether it supersedes this instance's definition.
   */
  boolean observe(@Nullable Ownership current, boolean isLeased) {
    if (current == null || current.generation() == 0 || current.version() <= projection.version()) {
      reason = null;
      return false;
    }
    var superseded =
        ProjectionException.ofNewerTables(
            projection.name(), projection.version(), current.version());
    if (reason == null) {
      ProjectionReporter.LOG.log(Level.INFO, superseded.getMessage());
    }
    if (isLeased) {
      warning = null;
      hasWarned = false;
    } else if (warning == null) {
      warning = registry.nextRenewal();
    } else if (registry.isDue(warning)) {
      superseded =
          new ProjectionException(
              "no newer instance is writing, so the read model falls behind: "
                  + superseded.getMessage());
      if (!hasWarned) {
        ProjectionReporter.LOG.log(Level.WARNING, superseded.getMessage());
      }
      hasWarned = true;
    }
    reason = superseded;
    return true;
  }

  Optional<Throwable> reason() {
    return Optional.ofNullable(reason);
  }
}
