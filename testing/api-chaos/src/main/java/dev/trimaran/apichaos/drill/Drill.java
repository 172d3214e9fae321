package dev.trimaran.apichaos.drill;

import dev.trimaran.apichaos.check.Result;
import dev.trimaran.chaos.process.TimedScenario;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.KvException;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * A fault of the whole cluster or of the application, with its own check. Drills run in the order
 * of their declaration.
 */
public enum Drill {
  /** Mostly waits, and affects only its own client, so it runs during {@link #CROWD}. */
  SILENT,
  CROWD,
  OUTAGE,
  EMPTY,
  FULL;

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int NODES = 3;
  private static final List<List<Drill>> GROUPS =
      List.of(List.of(SILENT, CROWD), List.of(OUTAGE), List.of(EMPTY), List.of(FULL));

  /** Returns the name in reports and on the command line. */
  public String title() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Runs drills against three new nodes, whose files remain if a drill fails or {@code keep} is
   * set.
   */
  public static Map<Drill, Result> run(
      TimedScenario.Settings settings,
      Set<Drill> drills,
      Set<Drill> planted,
      boolean keep,
      Consumer<String> progress)
      throws IOException, InterruptedException {
    Map<Drill, Result> results = new EnumMap<>(Drill.class);
    var spec =
        new ClusterSpec(settings.server(), Set.of(Role.KV, Role.CACHE), NODES, 1, true, TIMEOUT);
    try (var cluster = ClusterUnderTest.prepare(spec, settings.directory())) {
      cluster.useFlags(node -> List.of("--quota-bytes=" + FullStoreDrill.QUOTA_BYTES));
      for (List<Drill> group : GROUPS) {
        Map<Drill, Future<Result>> running = new EnumMap<>(Drill.class);
        try (var threads = Executors.newCachedThreadPool()) {
          for (Drill drill : group.stream().filter(drills::contains).toList()) {
            progress.accept("drill: " + drill.title());
            running.put(
                drill,
                threads.submit(() -> drill.run(new Stage(cluster, planted.contains(drill)))));
          }
        }
        for (var drill : running.entrySet()) {
          results.put(drill.getKey(), resultOf(drill.getValue()));
        }
      }
      if (keep || !results.values().stream().allMatch(result -> result.findings().ok())) {
        progress.accept("the logs and data of the drills are in " + cluster.directory());
      } else {
        cluster.kill(cluster.members());
        cluster.deleteFiles();
      }
    }
    return results;
  }

  private static Result resultOf(Future<Result> drill) throws IOException, InterruptedException {
    try {
      return drill.get();
    } catch (ExecutionException e) {
      throw new IOException("a drill could not run: " + e.getCause(), e.getCause());
    }
  }

  private Result run(Stage stage) throws IOException, InterruptedException {
    try {
      stage.startNodes();
      String summary =
          switch (this) {
            case SILENT -> SilentConnectionDrill.run(stage);
            case CROWD -> CrowdDrill.run(stage);
            case OUTAGE -> CacheOutageDrill.run(stage);
            case EMPTY -> EmptyClusterDrill.run(stage);
            case FULL -> FullStoreDrill.run(stage);
          };
      return new Result(summary, stage.findings());
    } catch (TrimaranException | KvException | UnavailableException e) {
      return new Result(
          "not completed",
          stage.findings().plus(Findings.inconclusive(String.valueOf(e.getMessage()))));
    }
  }
}
