package dev.trimaran.events.node.scavenge;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * The configuration of scavenges.
 *
 * @param bytesPerSecond the most bytes of the log that a scavenge reads a second, so that appends
 *     and reads stay fast; 0: no limit
 * @param retry the time until a failed attempt is repeated, and until the scavenge looks for
 *     segments that have become full
 * @param endpoint the node's address in the history of scavenges; may be empty
 */
public record ScavengeConfig(long bytesPerSecond, Duration retry, String endpoint) {

  /** 64 MiB a second, a retry after half a minute. */
  public static final ScavengeConfig DEFAULT =
      new ScavengeConfig(64L << 20, Duration.ofSeconds(30), "");

  public ScavengeConfig {
    Checks.argument(bytesPerSecond >= 0, "bytesPerSecond must not be negative");
    Checks.argument(retry.toMillis() > 0, "retry must be positive");
  }

  public ScavengeConfig withEndpoint(String itsEndpoint) {
    return new ScavengeConfig(bytesPerSecond, retry, itsEndpoint);
  }

  public ScavengeConfig withBytesPerSecond(long bytes) {
    return new ScavengeConfig(bytes, retry, endpoint);
  }
}
