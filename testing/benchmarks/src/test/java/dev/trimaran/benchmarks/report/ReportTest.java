package dev.trimaran.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

class ReportTest {

  private static final Results RESULTS = new Results("a machine", List.of(suite()));

  private static SuiteResult suite() {
    Map<String, String> programs = new LinkedHashMap<>();
    List.of("trimaran", "etcd", "released").forEach(name -> programs.put(name, "1.0"));
    List<Sample> samples =
        List.of(
            sample("trimaran", 1, 200, 8),
            sample("etcd", 1, 100, 2),
            sample("released", 1, 50, 16),
            sample("trimaran", 2, 999, 99), // This round has no pair.
            sample("etcd", 3, 50, 2),
            sample("trimaran", 3, 200, 8));
    return new SuiteResult(
        "kv",
        "Three nodes.",
        30,
        programs,
        List.of(Row.of("put <1>", Metric.PER_SECOND, Metric.P99)),
        samples,
        List.of("a note"),
        List.of("etcd, round 2: crashed"));
  }

  private static Sample sample(String program, int round, double perSecond, double p99) {
    return new Sample(
        "put <1>",
        Phase.WARM,
        program,
        round,
        Map.of(Metric.PER_SECOND, perSecond, Metric.P99, p99));
  }

  @Test
  void samplesArePairedByRoundAndAHigherRatioIsAlwaysBetter() {
    assertThat(Report.of(RESULTS, true, false))
        .contains(
            """
            | trimaran against etcd, 2 pairs | trimaran | etcd | Warm |
            |---|---|---|---|
            | put <1> | 200/s | 75.0/s | 3.00 (2.00 to 4.00) |
            | put <1>: p99 | 8.00 ms | 2.00 ms | 0.25 (0.25 to 0.25) |
            """);
  }

  @Test
  void eachResultIsComparedWithTheBetterOfValkeyAndRedis() {
    Map<String, String> programs = new LinkedHashMap<>();
    List.of("trimaran", "valkey", "redis").forEach(name -> programs.put(name, "1.0"));
    List<Sample> samples =
        List.of(
            sample("trimaran", 1, 200, 8), sample("valkey", 1, 100, 4), sample("redis", 1, 50, 2));
    var cache =
        new SuiteResult("cache", "", 0, programs, suite().rows(), samples, List.of(), List.of());

    assertThat(cache.comparisons())
        .map(each -> each.label() + " " + each.baseline())
        .containsExactly("put <1> valkey", "put <1>: p99 redis");
  }

  @Test
  void theEarlierReleaseIsComparedWithTheCompetitorAndWithTheSubject() {
    assertThat(suite().comparisons())
        .filteredOn(each -> each.metric() == Metric.PER_SECOND)
        .map(each ->
            each.program()
                + "/"
                + each.baseline()
                + " "
                + each.ratios().values().iterator().next().median())
        .containsExactly("trimaran/etcd 3.0", "released/etcd 0.5", "trimaran/released 4.0");
  }

  @Test
  void theTextIsAlignedAndShowsNotesAndFailures() {
    assertThat(Report.of(RESULTS, false, true))
        .contains("- etcd: 1.0\n", "- a note\n", "- FAILED: etcd, round 2: crashed\n")
        .contains("put <1>                            200/s   75.0/s  3.00 (2.00 to 4.00)\n")
        .containsPattern("put <1> \\(Warm\\) +released +50.0/s +16.0 ms");
  }

  @Test
  void theChartIsWellFormedAndShowsWinsAndLossesOnALogarithmicAxis() throws Exception {
    String chart = Chart.of(RESULTS);

    DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(chart)));
    // The ratio 1 is at x = 590, and each doubling adds 60.
    assertThat(chart)
        .contains("class=\"WARM\" d=\"M650 132L710 132\"", "class=\"WARM\" cx=\"470\"")
        .containsOnlyOnce("bold loss")
        .doesNotContain("released");
  }

  @Test
  void marksResultsWithJitActivityAndShowsTheLatencyFloor() {
    SuiteResult base = suite();
    var values =
        Map.of(Metric.PER_SECOND, 200.0, Metric.COMPILER, 11.0, Metric.FLOOR, 0.2, Metric.P50, 0.5);
    var samples =
        List.of(
            new Sample("put <1>", Phase.WARM, "trimaran", 1, values), sample("etcd", 1, 100, 2));
    var busy =
        new SuiteResult("kv", "", 0, base.programs(), base.rows(), samples, List.of(), List.of());
    var results = new Results("a machine", List.of(busy));
    assertThat(Report.of(results, true, false))
        .contains("| 2.00 * |", "| put <1> | 0.20 ms | 0.50 ms |");
    assertThat(Chart.of(results)).contains(">2.00 *<");
  }

  @Test
  void aFileWithoutResultsIsRejected(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("other.json"), "{\"cells\": []}");

    assertThatThrownBy(() -> Results.read(List.of(file))).hasMessageContaining("written by --save");
  }
}
