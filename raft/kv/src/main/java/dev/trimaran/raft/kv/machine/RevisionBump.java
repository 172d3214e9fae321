package dev.trimaran.raft.kv.machine;

import dev.trimaran.base.Checks;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * How a restore or a recovery raises the revision, so that the store does not issue revisions that
 * clients have already seen.
 *
 * <p>No fixed amount can do that, because an earlier restore may have added the same amount to the
 * same backup. By default, the revision therefore becomes the current time in microseconds. A store
 * that averages less than a million revisions per second never overtakes the clock, so each restore
 * starts above every earlier revision, whichever backup it uses. The time stays below 2^53, the
 * limit of JavaScript's integers, until the year 2255.
 *
 * @param target the new revision of a store that is below it
 * @param amount how much to add to the revision of any other store
 */
public record RevisionBump(long target, long amount) {

  /** Keeps the revision and the history. */
  public static final RevisionBump NONE = by(0);

  /** The maximum amount, which keeps revisions far from overflowing. */
  public static final long MAX_AMOUNT = 1_000_000_000_000_000L;

  /** The amount for a store that is ahead of the clock: eleven days of 1,000 changes per second. */
  private static final long FALLBACK_AMOUNT = 1_000_000_000L;

  public RevisionBump {
    Checks.argument(amount >= 0 && amount <= MAX_AMOUNT, "amount must be in 0..MAX_AMOUNT");
  }

  /** Returns a bump that adds exactly this amount. */
  public static RevisionBump by(long amount) {
    return new RevisionBump(0, amount);
  }

  /** Returns the default bump of a restore or recovery at this time. */
  public static RevisionBump at(Instant now) {
    return new RevisionBump(ChronoUnit.MICROS.between(Instant.EPOCH, now), FALLBACK_AMOUNT);
  }

  /** Returns the revision that replaces the given revision. */
  public long raise(long revision) {
    return revision < target ? target : Math.addExact(revision, amount);
  }
}
