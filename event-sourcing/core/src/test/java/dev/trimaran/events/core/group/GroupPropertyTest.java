package dev.trimaran.events.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.testsupport.Seeds;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Consumers connect, disconnect, ack, nack and stall, while leaders change and responses are
 * delayed. Every event must be acknowledged, skipped or parked, and no consumer may hold more
 * messages than fit into its buffer.
 */
final class GroupPropertyTest {

  private static final int SEEDS = 200;
  private static final int STEPS = 400;

  /** The stream positions of the events that a consumer has handled. */
  private final Set<Long> handled = new HashSet<>();

  private long consumers = 100;

  static LongStream seeds() {
    return Seeds.range(SEEDS);
  }

  private static GroupSettings settings(SplittableRandom random) {
    ConsumerStrategy[] strategies = ConsumerStrategy.values();
    return new GroupSettings(
        false,
        0,
        false,
        random.nextInt(3) == 0 ? 0 : 50 + random.nextInt(500),
        random.nextInt(5),
        1 + random.nextInt(40),
        1 + random.nextInt(10),
        11 + random.nextInt(40),
        random.nextInt(300),
        random.nextInt(5),
        5 + random.nextInt(30),
        0,
        strategies[random.nextInt(strategies.length)]);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  @Tag("slow")
  void neverLosesAMessageOrExceedsAConsumersBuffer(long seed) {
    play(seed);
  }

  /** The checkpoint must guarantee at-least-once delivery despite consumer and leader failures. */
  @Test
  void detectsACheckpointThatSkipsUnhandledMessages() {
    int found = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      handled.clear();
      try {
        play(seed, PlantedBug.CHECKPOINT_BEFORE_HANDLED);
      } catch (AssertionError e) {
        assertThat(e).hasMessageContaining("is lost at checkpoint");
        found++;
      }
    }
    assertThat(found).as("seeds that find it").isGreaterThanOrEqualTo(SEEDS * 95 / 100);
  }

  private void play(long seed, PlantedBug... bugs) {
    var random = new SplittableRandom(seed);
    GroupHarness shell = new GroupHarness(settings(random), bugs);
    shell.answersAtOnce = false;
    shell.step(new GroupInput.Tick());
    for (int step = 0; step < STEPS; step++) {
      act(shell, random);
      shell.with.forEach((consumer, has) ->
          assertThat(shell.group.measure(shell.now).consumers())
              .as("seed %d", seed)
              .allMatch(figures -> figures.room() >= 0));
      checkpointIsSound(shell, seed);
    }
    finish(shell);
    for (long place = 0; place < shell.stream.size(); place++) {
      assertThat(handled).as("seed %d, place %d", seed, place).contains(place);
    }
    GroupStatistics end = shell.group.measure(shell.now);
    assertThat(end.held()).as("seed %d", seed).isZero();
    assertThat(end.parked()).as("seed %d", seed).isZero();
    assertThat(end.settled()).isEqualTo(shell.stream.size() - 1L);
  }

  /** Every event up to a durable checkpoint must have been handled or parked. */
  private void checkpointIsSound(GroupHarness shell, long seed) {
    if (shell.checkpoints.isEmpty()) {
      return;
    }
    Set<Long> parked = new HashSet<>();
    for (GroupEvent event :
        shell.parkedStream.subList((int) shell.parkedFirst, shell.parkedStream.size())) {
      parked.add(origin(event));
    }
    for (long place = 0; place <= shell.checkpoints.getLast().place(); place++) {
      assertThat(handled.contains(place) || parked.contains(place))
          .as("seed %d: %d is lost at checkpoint", seed, place)
          .isTrue();
    }
  }

  private static long origin(GroupEvent event) {
    return event.event() == null ? -1 : event.event().position();
  }

  private void act(GroupHarness shell, SplittableRandom random) {
    switch (random.nextInt(13)) {
      case 0, 1 -> shell.append(1 + random.nextInt(5), "pin-" + random.nextInt(6));
      case 2 -> {
        if (shell.with.size() < 4) {
          shell.connect(consumers++, 1 + random.nextInt(6));
        }
      }
      case 3 -> {
        if (random.nextInt(4) == 0 && !shell.with.isEmpty()) {
          shell.disconnect(any(shell, random));
        }
      }
      case 4 -> shell.pass(random.nextInt(200));
      case 5 -> {
        if (random.nextInt(10) == 0) {
          shell.restart();
        } else if (random.nextInt(3) == 0) {
          shell.step(
              new GroupInput.Replay(random.nextBoolean() ? Long.MAX_VALUE : random.nextInt(20)));
        }
      }
      case 12 -> limitOrDefer(shell, random);
      case 6, 7, 8 -> answerShell(shell, random);
      case 9, 10, 11 -> answerGroup(shell, random);
      default -> throw new AssertionError();
    }
  }

  private static void limitOrDefer(GroupHarness shell, SplittableRandom random) {
    if (shell.delivered.isEmpty() || random.nextBoolean()) {
      shell.step(new GroupInput.Limit(1 + random.nextInt(20_000), random.nextBoolean()));
      return;
    }
    GroupEffect.Deliver last = shell.delivered.getLast();
    shell.step(
        random.nextBoolean()
            ? new GroupInput.Deferred(List.of(last.event().id()))
            : new GroupInput.Sent(last.consumer(), last.event().id()));
  }

  private static long any(GroupHarness shell, SplittableRandom random) {
    List<Long> all = List.copyOf(shell.with.keySet());
    return all.get(random.nextInt(all.size()));
  }

  /** Completes or fails one pending effect. */
  private static void answerShell(GroupHarness shell, SplittableRandom random) {
    if (shell.pending.isEmpty()) {
      return;
    }
    GroupEffect effect = shell.pending.remove(random.nextInt(shell.pending.size()));
    if (random.nextInt(10) > 0) {
      shell.perform(effect);
      return;
    }
    switch (effect) {
      case GroupEffect.Park park -> shell.step(new GroupInput.ParkFailed(park.event().id()));
      case GroupEffect.WriteCheckpoint _ -> shell.step(new GroupInput.CheckpointDone(false));
      case GroupEffect.TruncateParked _ -> shell.step(new GroupInput.TruncateDone(false));
      case GroupEffect.Read _ -> shell.perform(effect);
      case GroupEffect.ReadParked _ -> shell.perform(effect);
      case GroupEffect.Accept _ -> shell.perform(effect);
      case GroupEffect.Reject _ -> shell.perform(effect);
      case GroupEffect.Drop _ -> shell.perform(effect);
      case GroupEffect.Deliver _ -> shell.perform(effect);
      case GroupEffect.Recall _ -> shell.perform(effect);
    }
  }

  /** A consumer acks or nacks a message, sometimes one that it received long ago. */
  private void answerGroup(GroupHarness shell, SplittableRandom random) {
    if (shell.with.isEmpty()) {
      return;
    }
    long consumer = any(shell, random);
    List<GroupEffect.Deliver> has = shell.has(consumer);
    if (has.isEmpty()) {
      return;
    }
    GroupEvent event = has.get(random.nextInt(has.size())).event();
    List<EventId> ids = List.of(event.id());
    int what = random.nextInt(10);
    if (what < 6) {
      handled.add(origin(event));
      shell.ackIds(consumer, ids);
      return;
    }
    NackAction action = NackAction.values()[random.nextInt(4)];
    shell.answered(consumer, ids);
    if (action == NackAction.SKIP) {
      // A nack only takes effect if the consumer still owns the message, so send an ack to make the
      // outcome certain.
      handled.add(origin(event));
      shell.ackIds(consumer, ids);
      return;
    }
    shell.step(new GroupInput.Nack(consumer, ids, action, "seeded"));
  }

  /** Completes all effects, and acknowledges and replays messages until none is left. */
  private void finish(GroupHarness shell) {
    if (shell.with.isEmpty()) {
      shell.connect(consumers++, 5);
    }
    for (int round = 0; round < 5_000; round++) {
      while (!shell.pending.isEmpty()) {
        shell.perform(shell.pending.removeFirst());
      }
      shell.step(new GroupInput.Replay(Long.MAX_VALUE));
      for (long consumer : List.copyOf(shell.with.keySet())) {
        for (GroupEffect.Deliver deliver : List.copyOf(shell.has(consumer))) {
          handled.add(origin(deliver.event()));
          shell.ackIds(consumer, List.of(deliver.event().id()));
        }
      }
      shell.pass(100);
      GroupStatistics now = shell.group.measure(shell.now);
      if (shell.pending.isEmpty()
          && now.held() == 0
          && now.parked() == 0
          && now.settled() == shell.stream.size() - 1L) {
        return;
      }
    }
  }
}
