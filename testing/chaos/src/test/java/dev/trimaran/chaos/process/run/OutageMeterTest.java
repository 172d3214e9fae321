package dev.trimaran.chaos.process.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OutageMeterTest {

  private final OutageMeter meter = new OutageMeter();

  @Test
  void anOutageEndsWhenAWriteStartedAfterTheFaultIsAcknowledged() {
    meter.faultInjected(1_000, 1_500);
    meter.recordAcknowledgment(1_600, 4_000);
    meter.recordAcknowledgment(4_000, 4_100);
    assertThat(meter.outages()).containsExactly(Duration.ofNanos(3_000));
  }

  @Test
  void aWriteAlreadyInFlightDoesNotEndAnOutage() throws InterruptedException {
    meter.faultInjected(1_000, 1_500);
    meter.recordAcknowledgment(900, 1_600);
    meter.recordAcknowledgment(1_400, 1_700);
    assertThat(meter.outages()).isEmpty();
    assertThat(meter.awaitService(Duration.ofMillis(1))).isFalse();
  }

  @Test
  void noOutageIsRecordedBeforeTheFirstFault() throws InterruptedException {
    meter.recordAcknowledgment(1, 2);
    assertThat(meter.outages()).isEmpty();
    assertThat(meter.awaitService(Duration.ofMillis(1))).isTrue();
  }

  @Test
  void aPauseIsTheGapBetweenAcknowledgmentsEvenIfTheyAreReportedOutOfOrder() {
    meter.recordAcknowledgment(90, 100);
    meter.recordAcknowledgment(100, 140);
    meter.recordAcknowledgment(95, 110);
    meter.recordAcknowledgment(140, 170);
    assertThat(meter.getAndResetLongestPause()).isEqualTo(Duration.ofNanos(40));
    meter.recordAcknowledgment(170, 175);
    assertThat(meter.getAndResetLongestPause()).isEqualTo(Duration.ofNanos(5));
  }

  @Test
  void onlyAWriteThatStartedLaterShowsAvailability() throws InterruptedException {
    assertThat(meter.awaitWriteAfter(0, Duration.ZERO)).isFalse();
    meter.recordAcknowledgment(10, 30);
    assertThat(meter.awaitWriteAfter(10, Duration.ZERO)).isTrue();
    assertThat(meter.awaitWriteAfter(20, Duration.ZERO)).isFalse();
  }

  @Test
  void everyInjectedFaultIsMeasured() {
    meter.faultInjected(0, 0);
    meter.recordAcknowledgment(1, 10);
    meter.faultInjected(20, 20);
    meter.recordAcknowledgment(20, 50);
    assertThat(meter.outages()).containsExactly(Duration.ofNanos(10), Duration.ofNanos(30));
  }
}
