package dev.trimaran.server.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A rolling upgrade that stops before the last node and is rolled back. The upgrade is then
 * completed, and a member is replaced.
 */
@Tag("long")
@Timeout(600)
class MixedReleaseIT {

  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

  /** After a failure it keeps the nodes' logs and data. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  private final List<Feature> features = new ArrayList<>();
  private final Map<String, Feature.Check> checks = new LinkedHashMap<>();
  private final List<AssertionError> failures = new ArrayList<>();

  @Test
  void withThePreviousRelease() throws Exception {
    features.addAll(CacheFeatures.ALL);
    upgradeAndRollBack(new MixedCluster(directory, "0.2.0", true));
  }

  /** Release 0.1.0 had no cache cluster. */
  @Test
  void withTheFirstRelease() throws Exception {
    upgradeAndRollBack(new MixedCluster(directory, "0.1.0", false));
  }

  private void upgradeAndRollBack(MixedCluster cluster) throws Exception {
    features.addAll(KeyValueFeatures.ALL);
    features.addAll(EventFeatures.ALL);
    features.addAll(MemberFeatures.ALL);
    try (cluster) {
      cluster.start();
      cluster.upgrade(1);
      cluster.lead(1);
      use(cluster, "newleader");
      cluster.lead(3);
      use(cluster, "oldleader");
      verify(cluster, 3, "at the old leader");
      cluster.downgrade(1);
      cluster.lead(1);
      cluster.stop(2); // Old nodes now lead the subjects' keys and the cache's table too.
      cluster.awaitReady();
      verify(cluster, 1, "after the rollback");
      cluster.startUpgraded(2);
      cluster.upgrade(1);
      cluster.upgrade(3);
      MemberFeatures.replaceThirdNode(cluster);
      checks.keySet().removeIf(title -> title.startsWith(MemberFeatures.ALL.getFirst().title()));
      verify(cluster, MixedCluster.JOINER, "at the new member");
      assertThat(cluster.errors()).as("errors in the nodes' logs").isEmpty();
    } catch (AssertionError | Exception e) {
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

  private void use(MixedCluster cluster, String round) {
    try (Clients node = new Clients(cluster, 1)) {
      for (Feature feature : features) {
        String name = round + features.indexOf(feature);
        String title = feature.title() + " (" + name + ")";
        step("using " + title, () -> checks.put(title, feature.use().through(node, name)));
      }
    }
  }

  private void verify(MixedCluster cluster, int old, String when) {
    try (Clients node = new Clients(cluster, old)) {
      checks.forEach((title, check) -> step(title + " " + when, () -> check.through(node)));
    }
  }

  /** Goes on after a failure, so that one run reports every broken feature. */
  private void step(String title, Executable step) {
    try {
      Assertions.assertTimeoutPreemptively(STEP_TIMEOUT, step);
    } catch (AssertionError | Exception e) {
      failures.add(new AssertionError(title + ": " + e, e));
    }
  }
}
