package dev.trimaran.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.scheduling.annotation.Scheduled;

/** The planned times that follow from a {@code @Scheduled} annotation. */
class JobTimingTest {
  private static final Instant NOW = Instant.parse("2026-01-01T10:00:20Z");

  private static Optional<String> next(Map<String, Object> attributes) {
    return JobTiming.of(MergedAnnotation.of(Scheduled.class, attributes).synthesize(), text -> text)
        .flatMap(timing -> timing.startingAt(NOW).next(NOW))
        .map(Instant::toString);
  }

  @Test
  void alignsAFixedRateRegardlessOfTheInitialDelay() {
    assertThat(next(Map.of("fixedRate", 1L, "timeUnit", TimeUnit.MINUTES)))
        .contains("2026-01-01T10:01:00Z");
    assertThat(next(Map.of("fixedRateString", "1m", "initialDelayString", "PT2M")))
        .contains("2026-01-01T10:03:00Z");
  }

  @Test
  void evaluatesCronInItsZoneUnlessDisabled() {
    assertThat(next(Map.of("cron", "@daily", "zone", "Asia/Tokyo")))
        .contains("2026-01-01T15:00:00Z");
    assertThat(next(Map.of("cron", "-"))).isEmpty();
  }
}
