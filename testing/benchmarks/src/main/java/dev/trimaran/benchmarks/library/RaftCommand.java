package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.library.child.TrimaranRaft;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench raft}. */
@Command(
    name = "raft",
    mixinStandardHelpOptions = true,
    description =
        "Compares the Raft library with SOFAJRaft. Programs: trimaran, released, sofajraft, ratis"
            + " (Apache Ratis, which is not tuned and runs only if --against names it).",
    footer = {"", "Example:", "  trimaran bench raft --against sofajraft --in-flight 64"})
public final class RaftCommand extends LibraryCommand {

  @Option(
      names = "--in-flight",
      paramLabel = "N",
      split = ",",
      description =
          "Comma-separated list of the numbers of concurrent proposals (default: 1,64,1000).")
  private List<Integer> inFlight = List.of(1, 64, 1000);

  public RaftCommand() {
    super(
        TrimaranRaft.class,
        List.of(
            new Library("sofajraft", "jraft-core", "SofaRaft"),
            new Library("ratis", "ratis-server", "RatisRaft")));
  }

  @Override
  protected List<String> competitors() {
    return List.of("sofajraft");
  }

  @Override
  protected List<Row> rows() {
    requireRange("--in-flight", inFlight, 1, 4_000);
    return inFlight.stream().map(this::row).toList();
  }

  @Override
  void measure(String program, ChildJvm child, Turn turn) throws IOException, InterruptedException {
    if (program.equals("ratis")) {
      turn.note("is not tuned for this load, so its results understate its performance");
    }
    turn.markReady();
    turn.measure(inFlight, this::row, child::measure);
  }

  private Row row(int concurrency) {
    Row row = Row.of(Row.count(concurrency, "proposal") + " in flight", Metric.PER_SECOND);
    return concurrency == 1 ? row.withFloor(1, 1) : row;
  }

  @Override
  Child.Kind kind() {
    return Child.Kind.RAFT;
  }

  @Override
  protected String method() {
    return "Three nodes in one JVM, connected over loopback. One thread proposes 256-byte commands on"
        + " the leader. A proposal completes when a majority has synced it to disk and the leader has"
        + " applied it.";
  }
}
