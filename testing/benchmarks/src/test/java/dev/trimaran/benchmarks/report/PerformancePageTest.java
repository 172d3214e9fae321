package dev.trimaran.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the manual shows the published run. With {@code -Dpublish=FILE}, it first replaces
 * that run with a file from {@code --save}, and regenerates the tables and the chart.
 */
class PerformancePageTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path RUN = ROOT.resolve("testing/benchmarks/results.json");
  private static final String OPERATIONS = "docs/internals/operation-benchmarks.md";
  private static final Set<Metric> UNPUBLISHED =
      Set.of(Metric.REQUESTS, Metric.ERRORS, Metric.CLIENT_CPU);
  private static final MathContext PRECISION = new MathContext(5);

  @Test
  void theTablesAndTheChartShowThePublishedRun() throws IOException {
    String newRun = System.getProperty("publish");
    if (newRun != null) {
      publish(Results.read(List.of(ROOT.resolve(newRun))));
    }
    Results results = withOneResultPerWorkload(Results.read(List.of(RUN)));
    Map<String, String> files =
        Map.of(
            "README.md",
            updated("README.md", results),
            "docs/performance.md",
            updated("docs/performance.md", results),
            OPERATIONS,
            updated(OPERATIONS, results),
            "docs/images/benchmarks.svg",
            Chart.of(results));
    for (var file : files.entrySet()) {
      Path path = ROOT.resolve(file.getKey());
      if (newRun != null) {
        Files.writeString(path, file.getValue());
      }
      assertThat(Files.readString(path))
          .as("%s; regenerate it with -Dpublish=%s", file.getKey(), ROOT.relativize(RUN))
          .isEqualTo(file.getValue());
    }
  }

  /** Removes the row of "api" that "api-lock" measures with a warm-up of its own. */
  private static Results withOneResultPerWorkload(Results results) {
    for (SuiteResult suite : results.suites()) {
      if (suite.name().equals("api")) {
        suite.rows().removeIf(row -> row.name().equals(PageTables.LOCK));
      }
    }
    return results;
  }

  private static String updated(String page, Results results) throws IOException {
    String text = Files.readString(ROOT.resolve(page));
    assertThat(text).contains("<!-- results: ");
    return new PageTables(results).update(text);
  }

  /** Writes the run with rounded values, and with one sample per line. */
  private static void publish(Results results) throws IOException {
    for (SuiteResult suite : results.suites()) {
      assertThat(suite.failures()).as("failures of %s", suite.name()).isEmpty();
      for (Sample sample : suite.samples()) {
        // In the other suites, an error is a failure, so their errors are all zero.
        if (!suite.name().equals(PageTables.LATENCY)) {
          sample.values().keySet().removeAll(UNPUBLISHED);
        }
        sample
            .values()
            .replaceAll((_, value) -> BigDecimal.valueOf(value).round(PRECISION).doubleValue());
      }
    }
    String json = JsonMapper.shared().readTree(Results.json(results)).toString();
    Files.writeString(RUN, json.replaceAll("(?<=[,\\[])(?=\\{\"(row|name)\")", "\n") + "\n");
  }
}
