package dev.trimaran.events.node.api.call;

import dev.trimaran.base.Checks;
import dev.trimaran.events.node.api.reply.PackMark;
import java.time.Duration;

/**
 * The configuration of the gRPC services.
 *
 * @param version the version that {@code ServerFeatures} reports; clients use it to select features
 * @param writeTimeout the maximum duration of a write, even if the client would wait longer
 * @param pageEvents the maximum number of events that a read fetches from the log at a time
 * @param pageBytes the maximum number of bytes that a read fetches from the log at a time
 * @param packMark marks a buffer that contains several gRPC messages, so that the transport can
 *     distinguish it from a single message
 */
public record ApiConfig(
    String version, Duration writeTimeout, int pageEvents, int pageBytes, PackMark packMark) {

  /** The version of KurrentDB whose protocol is served. */
  public static final String PROTOCOL_VERSION = "26.1.0";

  public static final ApiConfig DEFAULT =
      new ApiConfig(PROTOCOL_VERSION, Duration.ofSeconds(10), 512, 1 << 20, PackMark.NONE);

  public ApiConfig {
    Checks.argument(pageEvents > 0 && pageBytes > 0, "pageEvents and pageBytes must be positive");

    Checks.argument(writeTimeout.isPositive(), "writeTimeout must be positive");
  }

  public ApiConfig withPackMark(PackMark newPackMark) {
    return new ApiConfig(version, writeTimeout, pageEvents, pageBytes, newPackMark);
  }
}
