package dev.trimaran.benchmarks.projections;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench projections}. */
@Command(
    name = "projections",
    mixinStandardHelpOptions = true,
    description = {
      "Measures the throughput of projections.",
      "The projection maintains a table of account balances from generated events. Programs:"
          + " trimaran, loop (a simple loop that commits each event separately)."
    },
    footer = {"", "Example:", "  trimaran bench projections --events 1000000 --workers 1,4"})
public final class ProjectionsCommand extends SuiteCommand {

  private static final String LOOP = "loop";

  @Option(
      names = "--db",
      paramLabel = "URL",
      description =
          "JDBC URL of the database (default: a temporary SQLite file). Existing tables named"
              + " balances, naive and naive_checkpoint are replaced.")
  private String url = "";

  @Option(
      names = "--events",
      paramLabel = "N",
      description =
          "Number of events for the projection (default: 5000000, or 200000 with --quick).")
  private @Nullable Long events;

  @Option(
      names = "--loop-events",
      paramLabel = "N",
      description = "Number of events for the baseline loop (default: 5000).")
  private long loopEvents = 5_000;

  @Option(
      names = "--accounts",
      paramLabel = "N",
      description =
          "Number of accounts, which is the number of rows in the read model (default: 100000).")
  private int accounts = 100_000;

  @Option(
      names = "--workers",
      paramLabel = "N",
      split = ",",
      description = "Comma-separated list of worker counts (default: 1).")
  private List<Integer> workers = List.of(1);

  @Option(
      names = "--batch",
      paramLabel = "N",
      description = "Maximum number of events per transaction (default: 4096).")
  private int batch = 4_096;

  @Option(names = "--rebuild", description = "Also measure a rebuild of the read model.")
  private boolean rebuilds;

  private long events() {
    return Objects.requireNonNullElse(events, isQuick() ? 200_000L : 5_000_000L);
  }

  private static Row row(String kind, int workers) {
    return Row.of(kind + ", " + Row.count(workers, "worker"), Metric.PER_SECOND);
  }

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, LOOP);
  }

  @Override
  protected List<String> competitors() {
    return List.of(LOOP);
  }

  /** A round takes minutes. */
  @Override
  protected int defaultRounds() {
    return 1;
  }

  @Override
  protected List<Row> rows() {
    requireRange(
        "--events, --loop-events and --accounts",
        List.of(events(), loopEvents, accounts),
        1,
        Long.MAX_VALUE);
    List<String> kinds = rebuilds ? List.of("projection", "rebuild") : List.of("projection");
    return workers.stream().flatMap(count -> kinds.stream().map(kind -> row(kind, count))).toList();
  }

  @Override
  protected String method() {
    return String.format(
        Locale.ROOT,
        "%,d generated events update %,d rows in %s, in batches of %,d.",
        events(),
        accounts,
        url.isEmpty() ? "SQLite" : "the database of --db",
        batch);
  }

  @Override
  protected Contender contender(String name) {
    boolean isLoop = name.equals(LOOP);
    String version =
        isLoop
            ? "a commit for each of " + Row.count(loopEvents, "event")
            : "the toolkit in the benchmark's own JVM, whatever --trimaran is";
    return new Contender(
        version,
        true,
        turn -> {
          String file = "jdbc:sqlite:" + turn.newGroup().directory().resolve("balances.db");
          try {
            if (isLoop) {
              loop(url.isEmpty() ? file : url, turn);
            } else {
              project(url.isEmpty() ? file : url, turn);
            }
          } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
          }
        });
  }

  private void loop(String database, Turn turn) throws SQLException {
    var log = new GeneratedLog(loopEvents, Math.max(1, (int) loopEvents / 50));
    long nanos = new Balances(database, log).runBaseline(loopEvents);
    rows().forEach(row -> record(turn, row, loopEvents, nanos));
  }

  private void project(String database, Turn turn)
      throws IOException, InterruptedException, SQLException {
    long expected = LongStream.range(accounts, events()).map(position -> position % 1000).sum();
    for (int count : workers) {
      var balances = new Balances(database, new GeneratedLog(events(), accounts));
      record(turn, row("projection", count), events(), balances.project(events(), count, batch));
      if (rebuilds) {
        record(turn, row("rebuild", count), events(), balances.rebuild(count));
      }
      if (balances.sum() != expected) {
        throw new IOException("the balances sum up to " + balances.sum() + ", not " + expected);
      }
    }
  }

  private static void record(Turn turn, Row row, long count, long nanos) {
    turn.record(row, Phase.WARM, Map.of(Metric.PER_SECOND, count * 1e9 / nanos));
  }
}
