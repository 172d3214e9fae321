package dev.trimaran.raft.node.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.testsupport.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BundleTest {

  private static ByteBuffer bundle(int groups) {
    List<ByteBuffer> frames = new ArrayList<>();
    for (int group = 1; group <= groups; group++) {
      frames.add(
          new FrameCodec(group, 5).encode(List.of(new Message.TimeoutNow(group))).getFirst()[0]);
    }
    ByteBuffer whole = ByteBuffer.allocate(10_000);
    for (ByteBuffer part : Bundle.of(frames)) {
      whole.put(part.duplicate());
    }
    return whole.flip();
  }

  @Test
  void theFramesOfEachGroupRoundTrip() throws DecodeException {
    List<ByteBuffer> frames = Bundle.split(bundle(5));
    assertThat(frames).hasSize(5);
    for (int i = 0; i < 5; i++) {
      assertThat(Bundle.isBundle(frames.get(i))).isFalse();
      assertThat(Bundle.group(frames.get(i))).isEqualTo(i + 1);
      assertThat(new FrameCodec(i + 1, 5).decode(frames.get(i)))
          .isEqualTo(new Frame.Messages(List.of(new Message.TimeoutNow(i + 1))));
    }
  }

  static LongStream seeds() {
    return Seeds.range(1);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void corruptInputIsDecodedOrRejectedAsMalformed(long seed) {
    SeededRandomness random = new SeededRandomness(seed);
    for (int i = 0; i < 5000; i++) {
      ByteBuffer bundle = bundle(3);
      bundle.put(random.nextInt(bundle.limit()), (byte) random.nextInt(256));
      bundle.limit(random.nextInt(bundle.limit() + 1));
      if (!Bundle.isBundle(bundle)) {
        continue;
      }
      try {
        for (ByteBuffer frame : Bundle.split(bundle)) {
          assertThat(frame.remaining()).isLessThan(200);
        }
      } catch (DecodeException e) {
        assertThat(e).hasMessageNotContaining("null");
      }
    }
    assertThatThrownBy(() -> Bundle.split(bundle(3).limit(40))).isInstanceOf(DecodeException.class);
  }
}
