package dev.trimaran.server.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.dashboard.LoadHistory.Lookups;
import dev.trimaran.server.dashboard.LoadHistory.Sample;
import dev.trimaran.server.metrics.LatencyCounts;
import dev.trimaran.server.metrics.RequestCounts;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LoadHistoryTest {

  private final LoadHistory history = new LoadHistory();

  private void add(LongStream seconds) {
    seconds.forEach(second -> history.add(new Sample(second, Map.of(), null, 1L)));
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
    var earlier = new RequestCounts(100, 1, 100, 900, new LatencyCounts(Map.of(5L, 50L, 13L, 50L)));
    var later = new RequestCounts(110, 3, 110, 950, new LatencyCounts(Map.of(5L, 60L, 13L, 50L)));
    assertThat(later.since(earlier))
        .isEqualTo(new RequestCounts(10, 2, 10, 50, new LatencyCounts(Map.of(5L, 10L))));
    var reset = new RequestCounts(4, 0, 4, 8, new LatencyCounts(Map.of(2L, 4L)));
    assertThat(reset.since(earlier)).isEqualTo(reset);
    assertThat(new Lookups(9, 3).since(new Lookups(5, 2))).isEqualTo(new Lookups(4, 1));
    assertThat(new Lookups(9, 1).since(new Lookups(5, 2))).isEqualTo(new Lookups(9, 1));
  }

  @Test
  void readsTheSamplesOfLaterReleases() {
    String json =
        """
        {"second":7,"systems":{"kv":{"requests":2,"errors":0,"timed":2,"micros":9,"latency":{}}},"later":1}\
        """;
    var counts = new RequestCounts(2, 0, 2, 9, LatencyCounts.NONE);
    assertThat(Request.JSON.readValue(json, Sample.class))
        .isEqualTo(new Sample(7, Map.of("kv", counts), null, null));
  }
}
