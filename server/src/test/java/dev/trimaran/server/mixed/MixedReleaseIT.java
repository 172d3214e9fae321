package dev.trimaran.server.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A rolling upgrade that stops before the last node and is rolled back. The upgrade is then
 * completed, and a member is replaced.
 */
@Tag("slow")
@Timeout(600)
class MixedReleaseIT {

  private static final String HEAP = "512m";

  /** Holds the nodes' logs and data, and is kept if the test fails. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  private final List<Feature> features = new ArrayList<>();
  private final Map<String, Feature.Check> checks = new LinkedHashMap<>();
  private final List<AssertionError> failures = new ArrayList<>();

  @Test
  void upgradesFromAndRollsBackToTheLastRelease() throws Exception {
    features.addAll(CacheFeatures.ALL);
    features.addAll(KeyValueFeatures.ALL);
    features.addAll(EventFeatures.ALL);
    features.addAll(MemberFeatures.ALL);
    Program earlier = configure(TestProgram.release(TestProgram.LAST_RELEASE, HEAP));
    var spec = new ClusterSpec(earlier, Set.of(Role.values()), 3, 256, false, Await.TIMEOUT);
    try (var cluster = ClusterUnderTest.prepare(spec, directory)) {
      upgradeAndRollBack(cluster, earlier, configure(TestProgram.server(HEAP)));
    } catch (AssertionError | Exception e) {
      if (failures.isEmpty()) {
        throw e;
      }
      failures.add(new AssertionError("the cluster: " + e, e));
    }
    if (!failures.isEmpty()) {
      var all =
          new AssertionError(
              failures.stream()
                  .map(Throwable::getMessage)
                  .collect(
                      Collectors.joining(
                          "\n- ", "failed, with logs in " + directory + ":\n- ", "")));
      failures.forEach(all::addSuppressed);
      throw all;
    }
  }

  private void upgradeAndRollBack(ClusterUnderTest cluster, Program earlier, Program thisBuild)
      throws Exception {
    cluster.launch(earlier, 1, 3);
    cluster.launch(thisBuild, 2);
    awaitReady(cluster);
    restart(cluster, 1, thisBuild);
    Leaders.moveTo(cluster, 1);
    use(cluster, "newleader");
    Leaders.moveTo(cluster, 3);
    use(cluster, "oldleader");
    verify(cluster, 3, "at the old leader");

    restart(cluster, 1, earlier);
    Leaders.moveTo(cluster, 1);
    cluster.shutDown(2); // Old nodes now lead the subjects' keys and the cache's table too.
    awaitReady(cluster);
    verify(cluster, 1, "after the rollback");

    cluster.launch(thisBuild, 2);
    awaitReady(cluster);
    restart(cluster, 1, thisBuild);
    restart(cluster, 3, thisBuild);
    MemberFeatures.replaceThirdNode(cluster, thisBuild);
    checks.keySet().removeIf(title -> title.startsWith(MemberFeatures.ALL.getFirst().title()));
    verify(cluster, MemberFeatures.JOINER, "at the new member");
    for (int node = 1; node <= MemberFeatures.JOINER; node++) {
      assertThat(cluster.layout().server(node).log())
          .as("the log of n%s", node)
          .isNotEmpty()
          .filteredOn(line -> line.contains(" ERROR ") || line.contains("cannot use"))
          .isEmpty();
    }
  }

  private static Program configure(Program server) {
    List<String> flags = new ArrayList<>();
    flags.add("--election-timeout-ms=2000"); // Leaders change only when the test says so.
    flags.add("--snapshot-count=20"); // Each release gets to read the other's snapshots.

    flags.add("--cache-shards=256");
    flags.add("--cache-copies=3"); // The old node replicates every write.
    flags.add("--cache-write-consistency=all");
    flags.add("--cache-append-only=true");
    flags.add("--cache-failure-timeout=3s");
    return TestProgram.withMasterKey(server).with(flags);
  }

  private static void restart(ClusterUnderTest cluster, int node, Program program)
      throws InterruptedException {
    cluster.shutDown(node);
    cluster.launch(program, node);
    awaitReady(cluster);
  }

  static void awaitReady(ClusterUnderTest cluster) throws InterruptedException {
    cluster.awaitProbe(Port.CLIENT, "/readyz");
    cluster.awaitProbe(Port.EVENTS, "/readyz");
  }

  private void use(ClusterUnderTest cluster, String round) throws Exception {
    try (Clients node = new Clients(cluster, 1)) {
      for (Feature feature : features) {
        String name = round + features.indexOf(feature);
        String title = feature.title() + " (" + name + ")";
        step("using " + title, node, _ -> checks.put(title, feature.use().through(node, name)));
      }
    }
  }

  private void verify(ClusterUnderTest cluster, int old, String when) throws Exception {
    try (Clients node = new Clients(cluster, old)) {
      for (var check : checks.entrySet()) {
        step(check.getKey() + " " + when, node, check.getValue());
      }
    }
  }

  /** Continues after a wrong result, so that one run reports every broken feature. */
  private void step(String title, Clients node, Feature.Check step) throws Exception {
    var task =
        new FutureTask<>(() -> {
          step.through(node);
          return title;
        });
    Thread.ofPlatform().daemon().start(task);
    try {
      task.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      failures.add(new AssertionError(title + ": " + e.getCause(), e));
    } catch (TimeoutException e) {
      throw new TimeoutException(title + " timed out; the logs are in " + directory);
    } finally {
      task.cancel(true);
    }
  }
}
