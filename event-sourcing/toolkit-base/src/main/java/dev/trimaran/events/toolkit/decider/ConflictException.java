package dev.trimaran.events.toolkit.decider;

import java.util.Locale;

/**
 * Other writers caused a conflict in each attempt. Nothing was written, and the command can be sent
 * again.
 */
public final class ConflictException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public ConflictException(String scope, int attempts) {
    super(
        String.format(
            Locale.ROOT,
            "%s was modified concurrently during each of %d attempts: retry the command, or allow"
                + " more attempts in the retry policy",
            scope,
            attempts));
  }
}
