package dev.trimaran.apichaos.drill;

import dev.trimaran.apichaos.check.Result;
import dev.trimaran.chaos.process.TimedScenario;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A fault of the whole cluster or of the application, with its own check. They run in this order.
 */
public enum Drill {
  CROWD,
  OUTAGE,
  EMPTY,
  FULL;

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int NODES = 3;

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
      for (Drill drill : new TreeSet<>(drills)) {
        progress.accept("drill: " + drill.title());
        results.put(drill, drill.run(new Stage(cluster, planted.contains(drill))));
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

  private Result run(Stage stage) throws IOException, InterruptedException {
    try {
      stage.startNodes();
      String summary =
          switch (this) {
            case CROWD -> CrowdDrill.run(stage);
            case OUTAGE -> CacheOutageDrill.run(stage);
            case EMPTY -> EmptyClusterDrill.run(stage);
            case FULL -> FullStoreDrill.run(stage);
          };
      return new Result(summary, stage.findings());
    } catch (TrimaranException | UnavailableException e) {
      return new Result(
          "not completed",
          stage.findings().plus(Findings.inconclusive(String.valueOf(e.getMessage()))));
    }
  }
}
