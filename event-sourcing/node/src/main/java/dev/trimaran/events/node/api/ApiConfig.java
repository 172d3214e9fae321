package dev.trimaran.events.node.api;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.model.EventLimits;
import java.time.Duration;

/**
 * The configuration of the services.
 *
 * @param version that {@code ServerFeatures} returns; clients choose by it which features they use
 * @param writeTimeout the longest time of a write, even if a client would wait longer
 * @param pageEvents how many events are read at a time
 * @param pageBytes how many bytes are read at a time
 * @param heldBytes how much memory all reads, and all appends, may hold for slow clients
 * @param packMark that marks packed messages for the transport
 */
public record ApiConfig(
    String version,
    Duration writeTimeout,
    int pageEvents,
    int pageBytes,
    long heldBytes,
    PackMark packMark) {

  /** The version of KurrentDB whose protocol is served. */
  public static final String PROTOCOL_VERSION = "26.1.0";

  public static final ApiConfig DEFAULT =
      new ApiConfig(
          PROTOCOL_VERSION,
          Duration.ofSeconds(10),
          512,
          1 << 20,
          Math.max(Runtime.getRuntime().maxMemory() / 8, 2L * EventLimits.DEFAULTS.appendBytes()),
          PackMark.NONE);

  public ApiConfig {
    Checks.argument(pageEvents > 0 && pageBytes > 0, "pageEvents and pageBytes must be positive");
    Checks.argument(heldBytes > 0, "heldBytes must be positive");
    Checks.argument(writeTimeout.isPositive(), "writeTimeout must be positive");
  }

  public ApiConfig withPackMark(PackMark newPackMark) {
    return new ApiConfig(version, writeTimeout, pageEvents, pageBytes, heldBytes, newPackMark);
  }
}
