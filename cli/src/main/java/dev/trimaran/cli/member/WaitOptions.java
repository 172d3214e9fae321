package dev.trimaran.cli.member;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that determine how long a command follows the progress of its change. */
final class WaitOptions {

  @Option(
      names = "--no-wait",
      description = "Return as soon as the cluster has recorded the change.")
  boolean noWait;

  @Option(
      names = "--wait-timeout",
      converter = Converters.Timeout.class,
      paramLabel = "SECONDS",
      description =
          "Maximum time to wait for the change to complete, in seconds (default: no limit)."
              + " After the timeout, the command exits with code 5, and the cluster continues with"
              + " the change.")
  @Nullable Duration limit;

  /** Returns the time to wait, or zero for no limit. */
  Duration limit() {
    if (noWait && limit != null) {
      throw conflict("--wait-timeout");
    }
    return limit == null ? Duration.ZERO : limit;
  }

  static TrimaranException conflict(String option) {
    return TrimaranException.usage(
        "--no-wait contradicts " + option, "remove one of the two options");
  }
}
