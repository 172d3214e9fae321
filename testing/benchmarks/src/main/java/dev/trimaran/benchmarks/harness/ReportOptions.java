package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.report.Chart;
import dev.trimaran.benchmarks.report.Report;
import dev.trimaran.benchmarks.report.Results;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select how results are printed. */
public final class ReportOptions {

  private enum Format {
    table,
    markdown,
    json
  }

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Output format: table, markdown or json (default: table).")
  private Format format = Format.table;

  @Option(
      names = "--details",
      description = "Add a table with the latency, CPU time and memory of every program.")
  private boolean hasDetails;

  @Option(
      names = "--chart",
      paramLabel = "FILE",
      description = "Write a chart of the ratios as SVG.")
  private @Nullable Path chart;

  /** Prints the results and writes the chart. */
  public void print(Results results, PrintWriter out) throws IOException {
    out.print(
        format == Format.json
            ? Results.json(results.document())
            : Report.of(results, format == Format.markdown, hasDetails));
    out.flush();
    if (chart != null) {
      try {
        Files.writeString(chart, Chart.of(results));
      } catch (IOException e) {
        throw new IOException("cannot write the chart to " + chart + ": " + e, e);
      }
    }
  }
}
