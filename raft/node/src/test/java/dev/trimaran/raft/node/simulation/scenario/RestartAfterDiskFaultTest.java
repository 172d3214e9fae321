package dev.trimaran.raft.node.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.cluster.Options;
import dev.trimaran.simulation.DiskFaults;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A node must recover from the files left by a crash. See also {@code WalFaultsTest}. */
class RestartAfterDiskFaultTest {

  /**
   * The follower stops after it has stored a second snapshot, but before it resets its log. Unless
   * the restart resets the empty log, later entries leave a gap after the first snapshot.
   */
  @Test
  void anEmptyLogIsResetAfterAnInterruptedSnapshotInstallation() {
    Scenario.play(
        Options.calm(3).withSnapshots(40, 64),
        story -> {
          Member leader = story.leader();
          Member follower = story.others(leader).getFirst();
          story.healAll();
          long first = snapshotWithout(story, follower);
          story.healAll();
          assertThat(follower.view().snapshotIndex()).isEqualTo(first);
          assertThat(follower.view().lastIndex()).as("the log is empty").isEqualTo(first);

          long second = snapshotWithout(story, follower);
          story.isolate(follower);
          follower.start();
          story.run(Duration.ofMillis(500)); // a start also writes to the log
          DiskFaults disk = story.simulation.disk(follower.id());
          Map<String, byte[]> segments = new TreeMap<>(disk.copy());
          segments.keySet().removeIf(path -> !path.endsWith(".wal"));
          List<String> before = disk.paths();
          story.heal();
          story.cluster.await(
              "second snapshot",
              Scenario.SOON,
              () ->
                  disk.paths().stream()
                      .anyMatch(path -> path.endsWith(".snap") && !before.contains(path)));
          follower.kill();
          assertThat(segments).isNotEmpty();
          assertThat(disk.copy()).as("the log has not been reset").containsAllEntriesOf(segments);

          follower.start();
          assertThat(follower.view().snapshotIndex()).isEqualTo(second);
          story.put(leader, 2);
          story.healAll();
          follower.crash();
          follower.start();
          assertThat(follower.node().healing().metrics().damageFound()).isZero();
        });
  }

  /** Crashes the follower, and returns the index of a later snapshot of the leader's whole log. */
  private static long snapshotWithout(Scenario story, Member follower) {
    follower.crash();
    Member leader = story.leader();
    story.put(leader, 25);
    story.run(Duration.ofSeconds(1));
    var snapshot = leader.node().takeSnapshot();
    story.cluster.await("snapshot", Scenario.SOON, snapshot::isDone);
    story.run(Duration.ofSeconds(5));
    return snapshot.join();
  }
}
