package dev.trimaran.events.node.scavenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Saves a scavenge's progress on healthy, failing and full disks. */
final class ScavengeProgressTest {

  private static final NodeId NODE = new NodeId(1);
  private static final ScavengeProgress SOME =
      ScavengeProgress.started(new EventId(1, 2)).with(3, 4, 5);

  private final Simulation simulation = new Simulation(1);
  private final List<IOException> failures = new ArrayList<>();

  private ScavengeProgress saved(DiskSettings settings) throws IOException {
    simulation.disk(NODE).settings(settings);
    Disk disk = simulation.world(NODE).disk();
    SOME.save(disk, failures::add);
    simulation.run(Duration.ofSeconds(1));
    return ScavengeProgress.read(disk);
  }

  @Test
  void persistsTheProgress() throws IOException {
    assertThat(saved(DiskSettings.HEALTHY)).isEqualTo(SOME);
    assertThat(failures).isEmpty();
  }

  @Test
  void reportsAFailedWrite() throws IOException {
    saved(DiskSettings.HEALTHY.withFailures(1, 0));
    assertThat(failures).isNotEmpty();
  }

  @Test
  void reportsAFailedFsync() throws IOException {
    saved(DiskSettings.HEALTHY.withFailures(0, 1));
    assertThat(failures).hasSize(1);
  }

  @Test
  void toleratesAFullDisk() throws IOException {
    assertThat(saved(DiskSettings.HEALTHY.withCapacity(10))).isEqualTo(ScavengeProgress.NONE);
    assertThat(failures).isEmpty();
  }
}
