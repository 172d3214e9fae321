package dev.trimaran.raft.node.model;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * The schedule of the scrub, which reads a group's files in the background and verifies their
 * checksums.
 *
 * @param interval the time between the starts of two passes, or zero for no periodic passes. The
 *     first pass starts after a 24th of the interval, so that a node that restarts often is
 *     scrubbed too.
 * @param bytesPerSecond the maximum read throughput of a pass
 */
public record ScrubPolicy(Duration interval, long bytesPerSecond) {

  /** One pass per day, at 8 MiB per second. */
  public static final ScrubPolicy DEFAULT = new ScrubPolicy(Duration.ofDays(1), 8L << 20);

  public ScrubPolicy {
    Checks.argument(!interval.isNegative(), "interval must not be negative");
    Checks.argument(bytesPerSecond > 0, "bytesPerSecond must be positive");
  }
}
