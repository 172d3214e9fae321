package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.library.child.TrimaranCache;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench embedded}. */
@Command(
    name = "embedded",
    mixinStandardHelpOptions = true,
    description =
        "Compares the embedded cache with Caffeine. Programs: trimaran, released, caffeine.",
    footer = {"", "Example:", "  trimaran bench embedded --first 3 --threads 1,8"})
public final class EmbeddedCommand extends LibraryCommand {

  @Option(
      names = "--threads",
      paramLabel = "N",
      split = ",",
      description = "Comma-separated list of thread counts for hits and puts (default: 1,4).")
  private List<Integer> threads = List.of(1, 4);

  @Option(names = "--hits-only", description = "Omit misses, puts and loads.")
  private boolean hitsOnly;

  private record Workload(String operation, int threads) {
    Row row() {
      return Row.of(operation + ", " + Row.count(threads, "thread"), Metric.PER_SECOND);
    }
  }

  public EmbeddedCommand() {
    super(TrimaranCache.class, List.of(new Library("caffeine", "caffeine", "CaffeineCache")));
  }

  @Override
  protected List<Row> rows() {
    requireRange("--threads", threads, 1, 1_000);
    return workloads().stream().map(Workload::row).toList();
  }

  @Override
  void measure(String program, ChildJvm child, Turn turn) throws IOException, InterruptedException {
    turn.markReady();
    turn.measure(
        workloads(),
        Workload::row,
        (workload, ramp, window, probe) -> {
          child.ask(workload.operation());
          return child.measure(workload.threads(), ramp, window, probe);
        });
  }

  private List<Workload> workloads() {
    List<Workload> all = new ArrayList<>();
    threads.forEach(count -> all.add(new Workload("hit", count)));
    if (!hitsOnly) {
      all.add(new Workload("miss", 1));
      threads.forEach(count -> all.add(new Workload("put", count)));
      all.add(new Workload("load", 1));
    }
    return all;
  }

  @Override
  Child.Kind kind() {
    return Child.Kind.CACHE;
  }

  @Override
  protected String method() {
    return "Uniformly random use of 10,000 String keys with 64-character String values. Both caches"
        + " have a size limit, and every entry has a TTL. Each load adds a new key to a full cache.";
  }
}
