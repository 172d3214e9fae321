package dev.trimaran.events.toolkit.process.schedule;

import dev.trimaran.base.Checks;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The multiples of a duration since 1970, on which all instances agree without a start time. */
public record FixedRate(Duration rate) implements Schedule {

  static final String PREFIX = "every ";

  private static final Duration MIN_RATE = Duration.ofMillis(100);
  private static final Duration MAX_RATE = Duration.ofDays(366);

  public FixedRate {
    Checks.argument(
        rate.compareTo(MIN_RATE) >= 0
            && rate.compareTo(MAX_RATE) <= 0
            && rate.toNanosPart() % 1_000_000 == 0,
        "a job's rate must be whole milliseconds, from 100 ms to 366 days, but is " + rate);
  }

  @Override
  public Optional<Instant> next(Instant after) {
    long rateMs = rate.toMillis();
    return Optional.of(
        Instant.ofEpochMilli((Math.floorDiv(after.toEpochMilli(), rateMs) + 1) * rateMs));
  }

  @Override
  public String text() {
    return PREFIX + rate;
  }
}
