package dev.trimaran.base.port;

import dev.trimaran.base.Checks;
import java.util.Collection;

/**
 * A network fault on one direction of the link between two nodes. The sending node applies the
 * fault through {@link LinkFaults}.
 *
 * @param lossPercent the percentage of frames that are dropped
 * @param delayMs the delay of the remaining frames, in milliseconds
 */
public record LinkFault(long lossPercent, long delayMs) {

  /** The HTTP path on the dashboard's port at which a node accepts a {@link #request}. */
  public static final String PATH = "/api/links";

  /** The maximum duration of a fault, so that a forgotten fault ends. */
  public static final long MAX_SECONDS = 3_600;

  public static final long MAX_DELAY_MS = 10_000;

  /** A healthy link. */
  public static final LinkFault NONE = new LinkFault(0, 0);

  /** A network partition. */
  public static final LinkFault CUT = lossy(100);

  public LinkFault {
    Checks.argument(lossPercent >= 0 && lossPercent <= 100, "the loss must be from 0 to 100%");
    Checks.argument(delayMs >= 0 && delayMs <= MAX_DELAY_MS, "the delay must be from 0 to 10 s");
  }

  public static LinkFault slow(long delayMs) {
    return new LinkFault(0, delayMs);
  }

  public static LinkFault lossy(long lossPercent) {
    return new LinkFault(lossPercent, 0);
  }

  /** Returns the name that {@code trimaran fault} and the dashboard use: cut, lossy or slow. */
  public String name() {
    return lossPercent == 100 ? "cut" : lossPercent > 0 ? "lossy" : "slow";
  }

  /**
   * Returns the JSON request that makes a node apply this fault to the frames that it sends. Raft
   * identifies a peer by its name, whereas the cache uses the address of its cluster bus, so {@code
   * peers} must contain both for each receiver.
   *
   * @param seconds the duration of the fault; 0 heals the links
   */
  public String request(Collection<String> peers, long seconds) {
    String escaped = String.join(",", peers).replace("\\", "\\\\").replace("\"", "\\\"");
    return "{\"peers\":\"%s\",\"loss\":%s,\"delay\":%s,\"seconds\":%s}"
        .formatted(escaped, lossPercent, delayMs, seconds);
  }
}
