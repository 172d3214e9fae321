package dev.trimaran.benchmarks.projections;

import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code trimaran bench projections}. */
@Command(
    name = "projections",
    mixinStandardHelpOptions = true,
    description = {
      "Measures the throughput of projections.",
      "The projection maintains a table of account balances from generated events. It is compared"
          + " with a simple loop that commits each event separately."
    },
    footer = {"", "Example:", "  trimaran bench projections --events 1000000 --workers 1,4"})
public final class ProjectionsCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--db",
      paramLabel = "URL",
      defaultValue = "",
      description =
          "JDBC URL of the database (default: a temporary SQLite file). Existing tables named"
              + " balances, naive and naive_checkpoint are replaced.")
  private String url = "";

  @Option(
      names = "--events",
      paramLabel = "N",
      defaultValue = "5000000",
      description = "Number of events for the projection (default: 5000000).")
  private long events;

  @Option(
      names = "--loop-events",
      paramLabel = "N",
      defaultValue = "5000",
      description = "Number of events for the baseline loop (default: 5000).")
  private long loopEvents;

  @Option(
      names = "--accounts",
      paramLabel = "N",
      defaultValue = "100000",
      description =
          "Number of accounts, which is the number of rows in the read model (default: 100000).")
  private int accounts;

  @Option(
      names = "--workers",
      paramLabel = "N",
      split = ",",
      defaultValue = "1",
      description =
          "Comma-separated list of worker counts. The projection runs once for each count (default:"
              + " 1).")
  private List<Integer> workers = List.of();

  @Option(
      names = "--batch",
      paramLabel = "N",
      defaultValue = "4096",
      description = "Maximum number of events per transaction (default: 4096).")
  private int batch;

  @Option(names = "--rebuild", description = "Also measure a rebuild of the read model.")
  private boolean rebuild;

  @Override
  public Integer call() throws Exception {
    try (ServerGroup scratch = ServerGroup.temporary("bench-projections")) {
      String file = "jdbc:sqlite:" + scratch.directory().resolve("balances.db");
      measure(url.isEmpty() ? file : url);
    }
    return 0;
  }

  private void measure(String database) throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    double loop =
        loopEvents
            * 1e9
            / new Balances(
                    database, new GeneratedLog(loopEvents, Math.max(1, (int) loopEvents / 50)))
                .runBaseline(loopEvents);
    out.printf(Locale.ROOT, "%-28s %,12.0f events/s%n", "a commit for each event", loop);
    long expected = LongStream.range(accounts, events).map(position -> position % 1000).sum();
    for (int each : workers) {
      var balances = new Balances(database, new GeneratedLog(events, accounts));
      print(out, "projection, workers: " + each, balances.project(events, each, batch), loop);
      if (rebuild) {
        print(out, "rebuild, workers: " + each, balances.rebuild(each), loop);
      }
      if (balances.sum() != expected) {
        throw new IOException("the balances sum up to " + balances.sum() + ", not " + expected);
      }
    }
  }

  private void print(PrintWriter out, String label, long nanos, double loop) {
    double rate = events * 1e9 / nanos;
    out.printf(Locale.ROOT, "%-28s %,12.0f events/s  %.1f times%n", label, rate, rate / loop);
    out.flush();
  }
}
