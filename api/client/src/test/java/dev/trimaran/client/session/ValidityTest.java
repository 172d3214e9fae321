package dev.trimaran.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ValidityTest {
  private final Validity validity = new Validity(Duration.ofNanos(1000), 0);

  @Test
  void measuresValidityFromTheSendTimeOfARenewalMinusAMargin() {
    validity.acknowledge(200, 800);
    assertThat(validity.remainingNanos(800)).isEqualTo(300);
    assertThat(validity.nanosUntilRenewal(800)).isNegative();
    assertThat(validity.remainingNanos(1100)).isZero();
  }

  @Test
  void ignoresARenewalThatIsAcknowledgedAfterExpiry() {
    validity.acknowledge(800, 900);
    assertThat(validity.remainingNanos(901)).isZero();
    assertThat(validity.remainingNanos(899)).as("a thread that read the clock earlier").isZero();
  }
}
