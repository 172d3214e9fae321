package dev.trimaran.events.toolkit.decider;

import java.util.Locale;

/**
 * Thrown when every attempt to handle a command conflicted with a concurrent write. Nothing was
 * written, so the command can be retried.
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
