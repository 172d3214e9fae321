package dev.trimaran.events.node.scavenge;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * The configuration of scavenges, which free the disk space of deleted and expired events.
 *
 * @param bytesPerSecond the maximum rate at which a scavenge reads the log, or 0 for no limit. The
 *     limit keeps a scavenge from slowing down appends and reads
 * @param retry the delay before a failed attempt is retried; also the interval between checks for
 *     newly filled log segments
 * @param endpoint the node's address as recorded in the scavenge history; may be empty
 */
public record ScavengeConfig(long bytesPerSecond, Duration retry, String endpoint) {

  /** The defaults: 64 MiB per second, and a retry delay of 30 seconds. */
  public static final ScavengeConfig DEFAULT =
      new ScavengeConfig(64L << 20, Duration.ofSeconds(30), "");

  public ScavengeConfig {
    Checks.argument(bytesPerSecond >= 0, "bytesPerSecond must not be negative");
    Checks.argument(retry.toMillis() > 0, "retry must be positive");
  }

  public ScavengeConfig withEndpoint(String newEndpoint) {
    return new ScavengeConfig(bytesPerSecond, retry, newEndpoint);
  }

  public ScavengeConfig withBytesPerSecond(long bytes) {
    return new ScavengeConfig(bytes, retry, endpoint);
  }
}
