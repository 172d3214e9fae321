package dev.trimaran.operations.local.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProcessTest {

  @TempDir private Path directory = Path.of("");

  private final ProcessHandle own = ProcessHandle.current();
  private final Instant start = own.info().startInstant().orElseThrow();

  private NodeProcess process() {
    return new NodeProcess(directory.resolve("process"), new Liveness(directory));
  }

  /** Writes a fake /proc entry for this process, with the given start tick and boot ID. */
  private void begun(long tick, String run) throws IOException {
    Path stat = directory.resolve(own.pid() + "/stat");
    Files.createDirectories(stat.getParent());
    Files.writeString(
        stat,
        own.pid() + " (a java) S 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 " + tick + " 20");
    Path id = directory.resolve("sys/kernel/random/boot_id");
    Files.createDirectories(id.getParent());
    Files.writeString(id, run + "\n");
  }

  @Test
  void findsAProcessUntilItsPidFileIsDeleted() throws IOException {
    assertThat(process().state()).isEqualTo(NodeProcess.State.STOPPED);
    process().record(own);
    assertThat(process().running()).contains(own);
    process().deletePidFile();
    assertThat(process().state()).isEqualTo(NodeProcess.State.STOPPED);
  }

  /** The JDK derives a process's start time from the wall clock, so an adjustment changes it. */
  @Test
  void findsAProcessAfterAClockAdjustment() throws IOException {
    begun(700, "first");
    process().record(own, start.minus(Duration.ofMinutes(1)));
    assertThat(process().running()).contains(own);
  }

  @Test
  void detectsAReusedPid() throws IOException {
    begun(700, "first");
    process().record(own);
    begun(701, "first");
    assertThat(process().state()).isEqualTo(NodeProcess.State.DEAD);
    begun(700, "second");
    assertThat(process().state()).isEqualTo(NodeProcess.State.DEAD);
  }

  @Test
  void comparesWallClockTimesWithoutAProcessTable() throws IOException {
    process().record(own, start.minus(Duration.ofMinutes(1)));
    assertThat(process().state()).isEqualTo(NodeProcess.State.DEAD);
  }
}
