package dev.trimaran.server.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.dashboard.LoadHistory.Sample;
import dev.trimaran.server.metrics.RequestCounts;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LoadHistoryTest {

  private final LoadHistory history = new LoadHistory();

  private void add(LongStream seconds) {
    seconds.forEach(second -> history.add(new Sample(second, Map.of())));
  }

  @Test
  void keepsTheLatestSamplesAndReturnsThoseAfterACursor() {
    add(LongStream.rangeClosed(1, LoadHistory.MAX_SAMPLES + 5));
    assertThat(history.after(0)).hasSize(LoadHistory.MAX_SAMPLES);
    assertThat(history.after(603)).extracting(Sample::second).containsExactly(604L, 605L);
  }

  @Test
  void staysSortedWhenTheClockIsSetBack() {
    add(LongStream.of(1, 2, 3, 4, 2));
    assertThat(history.after(0)).extracting(Sample::second).containsExactly(1L, 2L);
  }

  @Test
  void aCounterResetNeverGivesANegativeIncrease() {
    var earlier = new RequestCounts(100, 1, 100, 900);
    assertThat(new RequestCounts(110, 3, 110, 950).since(earlier))
        .isEqualTo(new RequestCounts(10, 2, 10, 50));
    assertThat(new RequestCounts(4, 0, 4, 8).since(earlier))
        .isEqualTo(new RequestCounts(4, 0, 4, 8));
  }
}
