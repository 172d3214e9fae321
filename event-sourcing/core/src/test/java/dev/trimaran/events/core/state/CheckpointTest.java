package dev.trimaran.events.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.testsupport.Seeds;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A checkpoint is a point-in-time snapshot, regardless of when its pieces are read. */
final class CheckpointTest {

  private final StateHarness story = new StateHarness();
  private long nextId = 1;

  private void play(SplittableRandom random, int steps) {
    for (int i = 0; i < steps; i++) {
      long id = nextId++;
      String stream = "s" + random.nextInt(200);
      story.append(
          new StreamAppend(
              stream,
              ExpectedRevision.ANY,
              List.of(
                  StateHarness.event(id, "a:" + random.nextInt(5), "b:" + random.nextInt(300)))));
      if (random.nextInt(20) == 0) {
        story.describe(stream, nextId++, "{\"$tb\":9223372036854775807}");
      }
      if (random.nextInt(100) == 0) {
        story.tombstone(stream, ExpectedRevision.ANY, nextId++);
      }
    }
  }

  static LongStream seeds() {
    return Seeds.range(3);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void aCheckpointExcludesCommandsAppliedAfterItStarts(long seed) {
    var random = new SplittableRandom(seed);
    for (int round = 0; round < 8; round++) {
      play(random, 300);
      CheckpointPiece now = story.state.checkpoint();
      CheckpointPiece later = story.state.checkpoint();
      ByteBuffer expected = now.toBuffer();
      play(random, 600);
      assertThat(later.toBuffer()).as("seed %d round %d", seed, round).isEqualTo(expected);
    }
  }

  @Test
  void rejectsACheckpointWithADifferentHashKey() {
    play(new SplittableRandom(1), 10);
    var other = new MemoryState(new SipHash(1, 3), 1_000);
    assertThatThrownBy(() -> other.restore(story.state.checkpoint().toBuffer()))
        .isInstanceOf(DecodeException.class)
        .hasMessageContaining("a different key for hashing stream names");
  }
}
