package dev.trimaran.server.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.history.Outcome;
import dev.trimaran.chaos.process.cache.CacheWorkload;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.events.EventWorkload;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.Nemesis;
import dev.trimaran.chaos.process.run.RunSettings;
import dev.trimaran.chaos.process.run.Runner;
import dev.trimaran.chaos.process.scenario.KeyValueWorkload;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Cuts the power of all nodes under a recording load on all three systems. Each node has a file
 * system of its own, so that its fsyncs cannot commit the journal of another node. Start this
 * program with {@code .ci/check-power-cuts}, which removes the mounts and processes if it fails.
 */
final class PowerCuts {

  private static final int ONE_NODE_CUTS = 11;
  private static final int THREE_NODE_CUTS = 5;
  private static final int CONTROL_CUTS = 2;
  private static final Duration PACE = Duration.ofMillis(100);
  private static final long SEED = Seeds.first();

  private final String fileSystem;
  private final ClusterUnderTest cluster;
  private final List<LoopDisk> disks = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(SEED);
  private int completedCuts;
  private int lostFiles;

  private PowerCuts(Path directory, String fileSystem, int nodes, String cacheFsync)
      throws IOException {
    this.fileSystem = fileSystem;
    // Frequent snapshots let a cut also interrupt the replacement of files.
    Program program =
        TestProgram.server("512m")
            .with("--cache-append-only", "--cache-append-fsync", cacheFsync)
            .with("--snapshot-count", "200");
    int shards = fileSystem.equals("xfs") ? 256 : 1;
    var spec = new ClusterSpec(program, Set.of(Role.values()), nodes, shards, false, Await.TIMEOUT);
    cluster = ClusterUnderTest.prepare(spec, directory);
  }

  /** Takes the directory for the images and logs. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Path.of(arguments[0]);
    System.out.println("seed " + SEED);
    for (String fileSystem : List.of("ext4", "xfs")) {
      System.out.println("The control, whose cache syncs only once a second:");
      Findings control = new PowerCuts(directory, fileSystem, 1, "everysec").run(CONTROL_CUTS);
      assertThat(control.violations())
          .as("the control must lose data, and only in the cache: %s", control)
          .anyMatch(violation -> violation.contains("acknowledged writes are lost"))
          .allMatch(violation -> violation.startsWith("cache: "));
      System.out.println("All systems sync before they acknowledge:");
      for (int nodes : List.of(1, 3)) {
        int cuts = nodes == 1 ? ONE_NODE_CUTS : THREE_NODE_CUTS;
        assertThat(new PowerCuts(directory, fileSystem, nodes, "always").run(cuts))
            .isEqualTo(Findings.NONE);
      }
    }
  }

  private Findings run(int cuts) throws IOException, InterruptedException {
    for (int node : cluster.layout().founders()) {
      disks.add(new LoopDisk(cluster.layout().dataDirectory(node), fileSystem));
      disks.getLast().mount();
    }
    startNodes();
    var keyValue = new KeyValueWorkload(cluster, PACE, PACE, SEED);
    var cache = new CacheWorkload(cluster, PACE, CacheWorkload.Losses.NEVER);
    var events = new EventWorkload(cluster, PACE, SEED);
    var settings =
        new RunSettings(
            SEED, Duration.ZERO, RunSettings.Keep.EVERYTHING, Await.TIMEOUT.multipliedBy(2));
    Findings findings =
        Runner.run(
                cluster,
                List.of(keyValue, cache, events),
                nemesis -> cutRepeatedly(nemesis, cuts),
                settings)
            .findings();
    for (LoopDisk disk : disks) {
      disk.unmount();
    }
    System.out.printf(
        "  %s, %s nodes: %s cuts lost %s unsynced files; acknowledged: %s kv operations,"
            + " %s cache writes, %s events; %s%n",
        fileSystem,
        disks.size(),
        completedCuts,
        lostFiles,
        keyValue.history().count(Outcome.OK),
        cache.writes().acknowledged(),
        events.acknowledged(),
        findings.verdict());
    // A kill alone can lose the control's last writes, but it cannot lose a written file.
    assertThat(lostFiles).as("lost unsynced files; %s", findings).isPositive();
    return findings;
  }

  private void cutRepeatedly(Nemesis nemesis, int cuts) throws IOException, InterruptedException {
    while (completedCuts < cuts) {
      Await.pause(Duration.ofMillis(random.nextInt(200, 1500)));
      cluster.requireRunning();
      for (LoopDisk disk : disks) {
        disk.cutPower();
      }
      cluster.kill(cluster.members());
      for (LoopDisk disk : disks) {
        disk.unmount();
        disk.mount();
        lostFiles += disk.hasLostUnsyncedFile() ? 1 : 0;
      }
      startNodes();
      nemesis.awaitRecovery();
      completedCuts++;
    }
  }

  private void startNodes() throws IOException {
    for (Node node : cluster.members()) {
      cluster.restart(node);
    }
  }
}
