package dev.trimaran.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.benchmarks.report.SuiteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs turns in virtual time. Each measurement reports the time of its end as its throughput. */
class TurnTest {
  private final SuiteResult result =
      new SuiteResult(
          "kv", "", 30, Map.of(), List.of(), new ArrayList<>(), new ArrayList<>(), List.of());
  private long nanos;

  private void run(int rows, double loadingSeconds, double compilingSeconds) throws Exception {
    var programs = Map.of("ours", new Contender("1.0", true, _ -> {}));
    var suite = new Suite("kv", "", 1, new Schedule(30, 0, 2, 60), List.of(), programs, List.of());
    var instruments =
        new Turn.Instruments(() -> nanos, _ -> () -> nanos / 1e9 <= compilingSeconds ? 50 : 1);
    try (var turn = new Turn(suite, "ours", 1, result, _ -> {}, instruments)) {
      nanos += (long) (loadingSeconds * 1e9);
      turn.measure(
          IntStream.range(0, rows).boxed().toList(),
          number -> Row.of("row " + number),
          (_, ramp, window, probe) -> {
            probe.opened();
            nanos += ramp.plus(window).toNanos();
            probe.closed();
            return new Reading(nanos / 1e9, 1, 2, 0, "");
          });
    }
  }

  private List<Double> ends(Phase phase) {
    return result.samples().stream()
        .filter(sample -> sample.phase() == phase)
        .map(sample -> sample.values().getOrDefault(Metric.PER_SECOND, Double.NaN))
        .toList();
  }

  @Test
  void aPassCountsAsWarmOnlyIfEveryWorkloadHasWarmedUp() throws Exception {
    run(2, 0, 41);
    assertThat(ends(Phase.WARM)).containsExactly(44.0, 46.0);
    assertThat(result.notes()).isEmpty();
  }

  @Test
  void theWarmUpEndsAtItsLimitWithANote() throws Exception {
    run(2, 0, 1_000);
    assertThat(ends(Phase.WARM)).containsExactly(60.0, 62.0);
    assertThat(result.notes()).singleElement().asString().contains("NOT WARM", "--max-warm-up");
  }

  @Test
  void coldWorkloadsAreMeasuredAtTheSameMeanUptime() throws Exception {
    run(2, 2, 0);
    assertThat(ends(Phase.COLD)).containsExactly(7.0, 7.0);
  }

  @Test
  void omitsColdWorkloadsThatDoNotFitIntoTheFirstTenSeconds() throws Exception {
    run(4, 8.5, 0);
    assertThat(ends(Phase.COLD)).hasSize(2).allMatch(end -> end <= 10);
    assertThat(result.notes()).singleElement().asString().contains("did not fit");
  }
}
