package dev.trimaran.client.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetryTest {

  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void pollsAtLeastOnceAndNeverPausesBeyondTheTimeout() throws InterruptedException {
    assertThat(Retry.every(Duration.ZERO).until(() -> attempts.incrementAndGet() == 3)).isTrue();
    Retry slow = Retry.every(Duration.ofDays(1));
    assertThat(slow.within(Duration.ZERO).until(() -> true)).isTrue();
    assertThat(slow.within(Duration.ofMillis(5)).until(() -> false)).isFalse();
  }

  @Test
  void retriesOnlyTransientFailuresAndReportsAnOutageOnce() {
    List<TrimaranException> failures =
        List.of(
            TrimaranException.unreachable("down", ""),
            TrimaranException.unavailable("no leader", ""),
            TrimaranException.denied("DENIED", "denied", ""));
    List<TrimaranException> outages = new ArrayList<>();
    assertThatThrownBy(() ->
            Retry.every(Duration.ZERO)
                .call(
                    () -> {
                      throw failures.get(attempts.getAndIncrement());
                    },
                    outages::add))
        .isSameAs(failures.getLast());
    assertThat(outages).containsExactly(failures.getFirst());
  }
}
