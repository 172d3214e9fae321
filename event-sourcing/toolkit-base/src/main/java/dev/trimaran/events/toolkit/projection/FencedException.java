package dev.trimaran.events.toolkit.projection;

import java.sql.SQLException;
import java.util.Locale;

/**
 * Thrown when another application process has taken over the projection that this process was
 * running. The current database transaction must be rolled back.
 */
final class FencedException extends SQLException {

  private static final long serialVersionUID = 1;

  FencedException(Ownership owner) {
    super(
        String.format(
            Locale.ROOT,
            "another process has taken over projection %s, so epoch %d is no longer valid",
            owner.projection(),
            owner.epoch()));
  }
}
