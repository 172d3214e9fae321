package dev.trimaran.events.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GroupTest {

  private static GroupSettings settings(ConsumerStrategy strategy) {
    return new GroupSettings(false, 0, false, 1_000, 2, 50, 5, 20, 500, 1, 100, 2, strategy);
  }

  private final GroupHarness shell = new GroupHarness(settings(ConsumerStrategy.ROUND_ROBIN));

  private static List<Integer> retriesOf(GroupHarness shell, long place) {
    return shell.delivered.stream()
        .filter(deliver -> deliver.event().place() == place && !deliver.event().replayed())
        .map(GroupEffect.Deliver::retries)
        .toList();
  }

  @Test
  void limitsInFlightMessagesToTheConsumersBufferSize() {
    shell.append(10);
    shell.connect(1, 3);
    assertThat(shell.placesOf(1)).containsExactly(0L, 1L, 2L);
    shell.ack(1, 1);
    assertThat(shell.placesOf(1)).containsExactly(0L, 1L, 2L, 3L);
  }

  @Test
  void rejectsConsumersAboveTheMaximum() {
    shell.connect(1, 1);
    shell.connect(2, 1);
    shell.connect(3, 1);
    assertThat(shell.refused).containsExactly(3L);
    shell.disconnect(1);
    shell.connect(4, 1);
    assertThat(shell.refused).containsExactly(3L);
  }

  // ---- strategies

  @Test
  void roundRobinSkipsFullConsumers() {
    shell.connect(1, 2);
    shell.connect(2, 10);
    shell.append(6);
    assertThat(shell.placesOf(1)).containsExactly(0L, 2L);
    assertThat(shell.placesOf(2)).containsExactly(1L, 3L, 4L, 5L);
  }

  @Test
  void dispatchToSingleUsesOneConsumerUntilItIsFull() {
    var single = new GroupHarness(settings(ConsumerStrategy.DISPATCH_TO_SINGLE));
    single.connect(1, 2);
    single.connect(2, 10);
    single.append(2);
    assertThat(single.placesOf(1)).containsExactly(0L, 1L);
    assertThat(single.placesOf(2)).isEmpty();
    single.append(3);
    assertThat(single.placesOf(2)).containsExactly(2L, 3L, 4L);
    single.disconnect(1);
    assertThat(single.placesOf(2)).containsExactly(2L, 3L, 4L, 0L, 1L);
  }

  @Test
  void pinnedStreamsStayWithTheirConsumer() {
    var pinned = new GroupHarness(settings(ConsumerStrategy.PINNED));
    pinned.connect(1, 100);
    pinned.connect(2, 100);
    for (int i = 0; i < 20; i++) {
      pinned.append(1, "stream-" + i % 5);
    }
    Map<String, Set<Long>> consumers = new HashMap<>();
    pinned.delivered.forEach(deliver ->
        consumers
            .computeIfAbsent(deliver.event().pin(), _ -> new HashSet<>())
            .add(deliver.consumer()));
    assertThat(pinned.delivered).hasSize(20);
    assertThat(consumers.values()).allMatch(set -> set.size() == 1);
    assertThat(pinned.placesOf(1)).isNotEmpty();
    assertThat(pinned.placesOf(2)).isNotEmpty();
  }

  @Test
  void aPinnedStreamWithMessagesInFlightDoesNotMoveToANewConsumer() {
    var pinned = new GroupHarness(settings(ConsumerStrategy.PINNED));
    pinned.connect(1, 100);
    for (int i = 0; i < 10; i++) {
      pinned.append(1, "stream-" + i);
    }
    pinned.connect(2, 100);
    for (int i = 0; i < 10; i++) {
      pinned.append(1, "stream-" + i);
    }
    assertThat(pinned.placesOf(2)).isEmpty();
    pinned.disconnect(1);
    assertThat(pinned.placesOf(2)).hasSize(20);
  }

  @Test
  void aFullPinnedConsumerDoesNotHoldUpOthers() {
    var pinned = new GroupHarness(settings(ConsumerStrategy.PINNED_BY_CORRELATION));
    pinned.connect(1, 1);
    pinned.connect(2, 1);
    pinned.append(5, "a");
    pinned.append(5, "b");
    pinned.append(5, "c");
    pinned.append(5, "d");
    assertThat(pinned.delivered).hasSize(2);
  }

  // ---- nacks

  @Test
  void parksMessagesAfterRepeatedNacks() {
    shell.append(3);
    shell.connect(1, 10);
    for (int round = 0; round < 3; round++) {
      shell.nack(1, NackAction.RETRY, 0, 1, 2);
    }
    assertThat(retriesOf(shell, 0)).containsExactly(0, 1, 2);
    assertThat(shell.parkedStream).hasSize(3);
    assertThat(shell.parkedFor).containsOnly("because");
    shell.pass(10_000);
    assertThat(shell.delivered).hasSize(9);
    assertThat(shell.checkpoints.getLast().place()).isEqualTo(2);
    assertThat(shell.group.measure(shell.now).held()).isZero();
  }

  @Test
  void appliesTheParkSkipAndStopNackActions() {
    shell.append(3);
    shell.connect(1, 10);
    shell.nack(1, NackAction.PARK, 0);
    assertThat(shell.parkedStream).hasSize(1);
    shell.nack(1, NackAction.SKIP, 1);
    shell.nack(1, NackAction.STOP, 2);
    assertThat(shell.dropped).containsExactly(1L);
    shell.connect(2, 10);
    assertThat(shell.placesOf(2)).containsExactly(2L);
    shell.ack(2, 2);
    shell.pass(1_000);
    assertThat(shell.checkpoints.getLast().place()).isEqualTo(2);
  }

  @Test
  void retriesFailedParkingBeforeAdvancingTheCheckpoint() {
    shell.append(1);
    shell.connect(1, 10);
    shell.answersAtOnce = false;
    shell.nack(1, NackAction.PARK, 0);
    shell.step(new GroupInput.ParkFailed(GroupHarness.id(0)));
    shell.pass(5_000);
    assertThat(shell.pending.stream().filter(e -> e instanceof GroupEffect.Park)).hasSize(2);
    assertThat(shell.checkpoints).isEmpty();
    shell.step(new GroupInput.Parked(GroupHarness.id(0), 0));
    shell.pass(5_000);
    assertThat(shell.pending.getLast())
        .isEqualTo(new GroupEffect.WriteCheckpoint(new GroupCheckpoint(0, Map.of())));
  }

  // ---- timeouts and late acks

  @Test
  void redeliversAfterATimeoutAndAcceptsALateAck() {
    shell.connect(1, 1);
    shell.connect(2, 1);
    shell.append(1);
    assertThat(shell.group.deadline()).isEqualTo(1_000);
    shell.pass(1_000);
    assertThat(shell.placesOf(2)).containsExactly(0L);
    shell.ack(1, 0);
    assertThat(shell.group.measure(shell.now).inFlight()).isZero();
    shell.ack(2, 0);
    shell.append(3);
    shell.pass(1);
    assertThat(shell.group.measure(shell.now).inFlight()).isEqualTo(2);
    assertThat(retriesOf(shell, 0)).containsExactly(0, 1);
  }

  @Test
  void aLateAckCancelsAPendingRedelivery() {
    shell.append(2);
    shell.connect(1, 1);
    shell.connect(2, 1);
    shell.disconnect(2);
    assertThat(shell.group.measure(shell.now).retrying()).isEqualTo(1);
    shell.ack(2, 1);
    assertThat(shell.group.measure(shell.now).retrying()).isZero();
    shell.ack(1, 0);
    assertThat(shell.delivered).hasSize(2);
  }

  @Test
  void ignoresALateNack() {
    shell.connect(1, 1);
    shell.connect(2, 1);
    shell.append(1);
    shell.pass(1_000);
    shell.nack(1, NackAction.PARK, 0);
    assertThat(shell.parkedStream).isEmpty();
    shell.ack(2, 0);
  }

  @Test
  void ignoresAcksForUnknownMessagesAndFromOtherConsumers() {
    shell.append(1);
    shell.connect(1, 1);
    shell.connect(2, 1);
    shell.ackIds(2, List.of(GroupHarness.id(0), GroupHarness.id(99)));
    shell.ackIds(77, List.of(GroupHarness.id(0)));
    assertThat(shell.group.measure(shell.now).inFlight()).isEqualTo(1);
  }

  // ---- retry counts after a restart

  @Test
  void retryCountsSurviveARestart() {
    shell.append(4);
    shell.connect(1, 10);
    shell.ack(1, 0);
    shell.nack(1, NackAction.RETRY, 2);
    shell.nack(1, NackAction.RETRY, 2);
    shell.pass(600);
    assertThat(shell.checkpoints.getLast()).isEqualTo(new GroupCheckpoint(0, Map.of(2L, 2)));
    shell.restart();
    shell.connect(5, 10);
    assertThat(shell.placesOf(5)).containsExactly(1L, 2L, 3L);
    assertThat(retriesOf(shell, 2)).endsWith(2);
    shell.nack(5, NackAction.RETRY, 2);
    assertThat(shell.parkedStream).hasSize(1);
  }

  @Test
  void keepsTheRetryCountsOfUnreadMessagesAfterARestart() {
    shell.append(30);
    shell.connect(1, 30);
    shell.nack(1, NackAction.RETRY, 29);
    shell.pass(600);
    shell.restart();
    shell.connect(2, 1);
    shell.ack(2, 0);
    shell.pass(600);
    assertThat(shell.checkpoints.getLast().retries()).containsEntry(29L, 1);
  }

  // ---- the checkpoint

  @Test
  void theCheckpointStaysBeforeTheFirstUnacknowledgedMessage() {
    shell.append(10);
    shell.connect(1, 10);
    shell.ack(1, 1, 2, 3, 4, 5);
    shell.pass(600);
    assertThat(shell.checkpoints).isEmpty();
    shell.ack(1, 0);
    assertThat(shell.checkpoints.getLast().place()).isEqualTo(5);
    shell.restart();
    shell.connect(2, 10);
    assertThat(shell.placesOf(2)).containsExactly(6L, 7L, 8L, 9L);
  }

  @Test
  void writesACheckpointAfterAnIntervalOrAMessageCount() {
    var counted =
        new GroupHarness(
            new GroupSettings(
                false, 0, false, 0, 2, 50, 5, 20, 500, 5, 8, 0, ConsumerStrategy.ROUND_ROBIN));
    counted.append(20);
    counted.connect(1, 20);
    counted.ack(1, 0, 1, 2);
    counted.pass(600);
    assertThat(counted.checkpoints).isEmpty();
    counted.ack(1, 3, 4);
    assertThat(counted.checkpoints.getLast().place()).isEqualTo(4);
    counted.ack(1, 5, 6, 7, 8, 9, 10, 11);
    assertThat(counted.checkpoints).hasSize(1);
    counted.ack(1, 12);
    assertThat(counted.checkpoints.getLast().place()).isEqualTo(12);
  }

  @Test
  void checkpointsALongRangeWithoutMatchingEvents() {
    shell.answersAtOnce = false;
    shell.pass(0);
    shell.step(new GroupInput.Page(List.of(), 900, true));
    shell.pass(600);
    assertThat(shell.pending).noneMatch(e -> e instanceof GroupEffect.WriteCheckpoint);
    shell.step(new GroupInput.Page(List.of(), 1_500, true));
    assertThat(shell.pending)
        .contains(new GroupEffect.WriteCheckpoint(new GroupCheckpoint(1_499, Map.of())));
  }

  // ---- duplicate IDs, buffers and statistics

  @Test
  void deliversEventsWithTheSameIdOneAtATime() {
    shell.appendWithId(GroupHarness.id(5), "a");
    shell.appendWithId(GroupHarness.id(5), "b");
    shell.connect(1, 10);
    assertThat(shell.placesOf(1)).containsExactly(0L);
    shell.ackIds(1, List.of(GroupHarness.id(5)));
    assertThat(shell.placesOf(1)).containsExactly(0L, 1L);
  }

  @Test
  void limitsReadAheadToTheBufferSize() {
    shell.connect(1, 1);
    shell.append(100);
    assertThat(shell.group.measure(0).waiting()).isEqualTo(46);
    assertThat(shell.group.measure(0).live()).isTrue();
    shell.restart();
    shell.connect(2, 1);
    assertThat(shell.group.measure(0).waiting()).isEqualTo(20);
    assertThat(shell.group.measure(0).live()).isFalse();
  }

  @Test
  void tracksTheOldestMessageTimestampWithoutConsumersAndAfterARestart() {
    assertThat(shell.group.oldestCreated()).isEqualTo(-1);
    shell.created = 1_000;
    shell.append(1);
    shell.created = 2_000;
    shell.append(1);
    assertThat(shell.group.oldestCreated()).isEqualTo(1_000);
    shell.pass(700);
    shell.restart();
    assertThat(shell.group.oldestCreated()).isEqualTo(1_000);
    shell.connect(1, 10);
    shell.ack(1, 0);
    assertThat(shell.group.oldestCreated()).isEqualTo(2_000);
    shell.nack(1, NackAction.PARK, 1);
    assertThat(shell.group.oldestCreated()).isEqualTo(-1);
  }

  @Test
  void reportsTheAgeOfTheOldestUnacknowledgedMessage() {
    shell.append(2);
    shell.connect(1, 10);
    shell.pass(700);
    assertThat(shell.group.measure(shell.now).oldestMs()).isEqualTo(700);
    shell.ack(1, 0, 1);
    assertThat(shell.group.measure(shell.now).oldestMs()).isZero();
    var figures = shell.group.measure(shell.now).consumers().getFirst();
    assertThat(figures.total()).isEqualTo(2);
    assertThat(figures.room()).isEqualTo(10);
  }

  @Test
  void extraStatisticsRecordTheTimeFromDeliveryToAckOrNack() {
    var timed =
        new GroupHarness(
            new GroupSettings(
                false, 0, true, 0, 5, 50, 5, 20, 0, 1, 1, 0, ConsumerStrategy.ROUND_ROBIN));
    timed.append(2);
    timed.pass(500);
    timed.connect(1, 10);
    timed.pass(30);
    timed.nack(1, NackAction.RETRY, 0);
    timed.pass(5);
    timed.ack(1, 0, 1);
    assertThat(timed.group.measure(timed.now).consumers().getFirst().timingsMs())
        .containsExactly(5L, 30L, 35L);
  }
}
