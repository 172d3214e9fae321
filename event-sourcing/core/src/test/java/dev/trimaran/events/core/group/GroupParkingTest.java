package dev.trimaran.events.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests replaying, parking again and discarding parked messages. */
final class GroupParkingTest {

  private static final GroupSettings SETTINGS =
      new GroupSettings(
          false, 0, false, 1_000, 2, 50, 5, 20, 500, 1, 100, 2, ConsumerStrategy.ROUND_ROBIN);

  private final GroupHarness shell = new GroupHarness(SETTINGS);

  @Test
  void replaysParkedMessagesWhileAcksArrive() {
    shell.append(10);
    shell.connect(1, 4);
    shell.nack(1, NackAction.PARK, 0, 1, 2);
    shell.step(new GroupInput.Replay(Long.MAX_VALUE));
    shell.ack(1, 3, 4, 5, 6);
    var replayed = shell.has(1).stream().filter(d -> d.event().replayed()).toList();
    assertThat(replayed).hasSize(3).allMatch(d -> d.retries() == 0);
    assertThat(shell.group.measure(shell.now).parked()).isEqualTo(3);
    shell.ackIds(1, List.of(replayed.get(1).event().id()));
    shell.ack(1, 7, 8);
    assertThat(shell.parkedFirst).isZero();
    shell.ackIds(1, replayed.stream().map(d -> d.event().id()).toList());
    assertThat(shell.parkedFirst).isEqualTo(3);
    assertThat(shell.group.measure(shell.now).parked()).isZero();
    shell.ack(1, 7, 8, 9);
    shell.pass(600);
    assertThat(shell.checkpoints.getLast().place()).isEqualTo(9);
  }

  @Test
  void discardsParkedMessagesUpToAPosition() {
    shell.append(4);
    shell.connect(1, 10);
    shell.nack(1, NackAction.PARK, 0, 1, 2, 3);
    shell.step(new GroupInput.DiscardParked(2));
    assertThat(shell.group.isDiscardComplete()).isTrue();
    assertThat(shell.parkedFirst).isEqualTo(2);
    assertThat(shell.group.measure(shell.now).parked()).isEqualTo(2);
    shell.step(new GroupInput.Replay(3));
    assertThat(shell.has(1)).singleElement().matches(d -> d.event().replayed());
    shell.step(new GroupInput.DiscardParked(Long.MAX_VALUE));
    assertThat(shell.group.isDiscardComplete()).isTrue();
    assertThat(shell.parkedFirst).isEqualTo(4);
    shell.step(new GroupInput.Replay(Long.MAX_VALUE));
    assertThat(shell.has(1)).as("only the one that was delivered before").hasSize(1);
  }

  @Test
  void aRestartDuringAReplayKeepsAllParkedMessages() {
    shell.append(3);
    shell.connect(1, 10);
    shell.nack(1, NackAction.PARK, 0, 1, 2);
    shell.step(new GroupInput.Replay(Long.MAX_VALUE));
    shell.pass(600);
    shell.restart();
    assertThat(shell.group.measure(shell.now).parked()).isEqualTo(3);
    shell.connect(2, 10);
    shell.step(new GroupInput.Replay(Long.MAX_VALUE));
    assertThat(shell.has(2)).hasSize(3);
  }

  @Test
  void aMessageFromAPartialReplayCanBeParkedAgain() {
    shell.append(3);
    shell.connect(1, 10);
    shell.nack(1, NackAction.PARK, 0, 1, 2);
    shell.step(new GroupInput.Replay(1));
    assertThat(shell.has(1)).hasSize(1);
    var first = shell.has(1).getFirst().event().id();
    shell.answered(1, List.of(first));
    shell.step(new GroupInput.Nack(1, List.of(first), NackAction.PARK, "again"));
    assertThat(shell.parkedStream).hasSize(4);
    assertThat(shell.parkedFirst).isEqualTo(1);
    assertThat(shell.group.measure(shell.now).parked()).isEqualTo(3);
    shell.step(new GroupInput.Replay(Long.MAX_VALUE));
    assertThat(shell.has(1)).hasSize(3);
  }
}
