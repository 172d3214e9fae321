package dev.trimaran.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.benchmarks.latency.LatencyPhase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LatencyTablesTest {

  private static final Row SNAPSHOT = LatencyPhase.CACHE_SNAPSHOT.row();
  private static final Row SATURATED = LatencyPhase.CACHE_SATURATED.row();

  private static Results results() {
    Map<String, String> programs = new LinkedHashMap<>();
    programs.put("trimaran", "trimaran 2.0");
    programs.put("valkey", "Valkey server v=9.1.0");
    programs.put("released", "trimaran 1.0");
    List<Sample> samples =
        List.of(
            sample(SNAPSHOT, "trimaran", Map.of(Metric.MAX, 30.0, Metric.ERRORS, 0.0)),
            sample(SNAPSHOT, "released", Map.of(Metric.MAX, 1510.0, Metric.ERRORS, 2.0)),
            sample(SATURATED, "trimaran", Map.of(Metric.THROUGHPUT_SHARE, 40.0)),
            sample(SATURATED, "valkey", Map.of(Metric.THROUGHPUT_SHARE, 80.0)));
    List<Row> rows = List.of(SNAPSHOT, SATURATED);
    return new Results(
        "",
        List.of(new SuiteResult("latency", "", 0, programs, rows, samples, List.of(), List.of())));
  }

  private static Sample sample(Row row, String program, Map<Metric, Double> values) {
    return new Sample(row.name(), Phase.WARM, program, 1, values);
  }

  @Test
  void thePageShowsEachProductThatRanAPhase() {
    String page = new PageTables(results()).update("<!-- results: latency -->\n<!-- end -->");

    assertThat(page.lines())
        .contains(
            "| cache, snapshot | Trimaran |  |  |  | 30.0 ms | 0 |  |  |",
            "| Measurement | Trimaran | Valkey 9.1.0 |",
            "| " + SATURATED.name() + ": share of throughput | 40.0 % | 80.0 % |")
        .noneMatch(line -> line.startsWith("| cache, snapshot | Valkey"))
        .noneMatch(line -> line.contains("1,510 ms"));
  }

  @Test
  void aSmallerShareOfTheThroughputIsWorse() {
    SuiteResult suite = results().suites().getFirst();

    assertThat(
            suite.ratios(
                SATURATED.name(), Phase.WARM, Metric.THROUGHPUT_SHARE, "trimaran", "valkey"))
        .containsExactly(0.5);
  }
}
