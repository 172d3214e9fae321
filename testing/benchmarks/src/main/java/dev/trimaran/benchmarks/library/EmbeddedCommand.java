package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.library.child.TrimaranCache;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench embedded}. */
@Command(
    name = "embedded",
    mixinStandardHelpOptions = true,
    description =
        "Compares hits in the embedded cache with Caffeine. Programs: trimaran, released, caffeine.",
    footer = {"", "Example:", "  trimaran bench embedded --first 3 --threads 1,8"})
public final class EmbeddedCommand extends LibraryCommand {

  @Option(
      names = "--threads",
      paramLabel = "N",
      split = ",",
      description = "Comma-separated list of thread counts (default: 1,4).")
  private List<Integer> threads = List.of(1, 4);

  public EmbeddedCommand() {
    super(TrimaranCache.class, List.of(new Library("caffeine", "caffeine", "CaffeineCache")));
  }

  @Override
  protected List<Row> rows() {
    requireRange("--threads", threads, 1, 1_000);
    return threads.stream().map(this::row).toList();
  }

  @Override
  void measure(String program, ChildJvm child, Turn turn) throws IOException, InterruptedException {
    turn.markReady();
    turn.measure(threads, this::row, child::measure);
  }

  private Row row(int concurrency) {
    return Row.of("hit, " + Row.count(concurrency, "thread"), Metric.PER_SECOND);
  }

  @Override
  Child.Kind kind() {
    return Child.Kind.CACHE;
  }

  @Override
  protected String method() {
    return "Uniformly random reads of 10,000 String keys with 64-character String values. Both caches"
        + " have a size limit, and every entry has a TTL.";
  }
}
