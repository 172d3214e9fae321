package dev.trimaran.raft.node.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FlightRecorderTest {

  private final FlightRecorder recorder = new FlightRecorder(128 << 10);

  private List<String> from(long offset) throws IOException {
    var out = new ByteArrayOutputStream();
    recorder.writeTo(out, offset);
    return out.toString(UTF_8).lines().toList();
  }

  @Test
  void aReaderResumesFromItsLastPosition() throws IOException {
    recorder.accept("één");
    long next = recorder.from(0).next();
    assertThat(from(next)).isEmpty();
    recorder.accept("two");
    assertThat(from(next)).containsExactly("two");
    assertThat(from(0)).containsExactly("één", "two");
  }

  @Test
  void evictsTheOldestLinesWithoutSplittingAny() throws IOException {
    List<String> all = IntStream.range(0, 100_000).mapToObj(i -> "line " + i).toList();
    all.forEach(recorder);
    recorder.accept("x".repeat(64 << 10));

    List<String> kept = from(7);
    assertThat(kept).isEqualTo(all.subList(all.size() - kept.size(), all.size()));
    assertThat(String.join("\n", kept).length()).isBetween(60 << 10, 128 << 10);
  }
}
