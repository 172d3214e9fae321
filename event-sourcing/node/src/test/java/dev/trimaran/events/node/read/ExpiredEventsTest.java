package dev.trimaran.events.node.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiredEventsTest {

  /**
   * The live event is in a file if segments have 8,192 events, and otherwise in the open segment.
   */
  @ParameterizedTest
  @ValueSource(ints = {8192, 65_536})
  void aReadSkipsExpiredEventsButNotALiveEventBeforeAClockJump(int segmentEvents)
      throws IOException {
    var fixture = new ReaderFixture(1, segmentEvents, 0, Hashes::stream);
    fixture.metadata("a", "{\"$maxAge\":60}");
    long past = fixture.now;
    long present = past + 3_600_000;
    for (int revision = 0; revision < 9000; revision++) {
      fixture.now = revision == 5000 ? present : past;
      fixture.append("a", fixture.event("t", 0));
    }
    fixture.publish();
    fixture.simulation.run(Duration.ofSeconds(1));
    fixture.now = present;

    assertThat(fixture.reader.readStream("a", 0, Direction.FORWARDS, 512, 1 << 20).events())
        .extracting(RecordedEvent::revision)
        .containsExactly(5000L);
    assertThat(fixture.log.reads).isLessThan(20);
  }
}
