package dev.trimaran.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Disk.IoQueue;
import dev.trimaran.base.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DiskFaultsTest {

  private static final NodeId A = new NodeId(1);
  private static final int SECTORS = 40;

  private final Simulation simulation = new Simulation(5);
  private final List<String> done = new ArrayList<>();

  private static ByteBuffer filled(int length, int value) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return ByteBuffer.wrap(bytes);
  }

  private void expect(String label, DiskFile file, ByteBuffer data) {
    file.write(0, data, failure -> done.add(label + (failure == null ? "" : " failed")));
  }

  private static byte[] content(Disk disk, String path) throws IOException {
    DiskFile file = disk.open(path, IoQueue.LOG);
    ByteBuffer into = ByteBuffer.allocate((int) file.size());
    file.read(0, into);
    return into.array();
  }

  /** Writes and syncs ones, overwrites them with unsynced twos, and simulates a power failure. */
  private static byte[] afterCrash(long seed, double survival) throws IOException {
    Simulation run = new Simulation(seed);
    run.disk(A).settings(DiskSettings.HEALTHY.withSurvival(survival));
    Disk disk = run.world(A).disk();
    DiskFile file = disk.open("file", IoQueue.LOG);
    file.write(0, filled(SECTORS * 512, 1), failure -> {});
    file.sync(failure -> {});
    disk.syncDirectory("", IoQueue.LOG, failure -> {});
    file.write(0, filled(SECTORS * 512, 2), failure -> {});
    run.run(Duration.ofSeconds(1));
    run.crash(A);
    return content(run.world(A).disk(), "file");
  }

  @Test
  void aCrashKeepsARandomSubsetOfUnsyncedSectorsIntact() throws IOException {
    Set<Integer> survivors = new HashSet<>();
    for (int seed = 0; seed < 30; seed++) {
      byte[] content = afterCrash(seed, 0.5);
      int twos = 0;
      for (int sector = 0; sector < SECTORS; sector++) {
        byte first = content[sector * 512];
        for (int i = 0; i < 512; i++) {
          assertThat(content[sector * 512 + i]).isEqualTo(first);
        }
        twos += first - 1;
      }
      survivors.add(twos);
    }
    assertThat(survivors).hasSizeGreaterThan(5).allMatch(count -> count > 0 && count < SECTORS);
  }

  @Test
  void survivalProbabilitiesOfZeroAndOneKeepNoOrAllUnsyncedData() throws IOException {
    assertThat(afterCrash(1, 0)).containsOnly(1);
    assertThat(afterCrash(1, 1)).containsOnly(2);
  }

  @Test
  void aCrashDiscardsUnsyncedDirectoryChanges() throws IOException {
    simulation.disk(A).settings(DiskSettings.HEALTHY.withSurvival(0));
    Disk disk = simulation.world(A).disk();
    disk.open("d/kept", IoQueue.LOG);
    disk.syncDirectory("d", IoQueue.LOG, failure -> {});
    simulation.run(Duration.ofSeconds(1));
    disk.open("d/lost", IoQueue.LOG);
    disk.rename("d/kept", "d/renamed", IoQueue.LOG, failure -> {});
    disk.delete("d/renamed", IoQueue.LOG, failure -> {});
    simulation.run(Duration.ofSeconds(1));
    assertThat(disk.list("d")).containsExactly("lost");
    simulation.crash(A);
    assertThat(simulation.world(A).disk().list("d")).containsExactly("kept");
  }

  @Test
  void aRenameIsAtomicAcrossACrash() throws IOException {
    Set<List<String>> outcomes = new HashSet<>();
    for (int seed = 0; seed < 60; seed++) {
      Simulation run = new Simulation(seed);
      Disk disk = run.world(A).disk();
      disk.open("old", IoQueue.LOG);
      disk.syncDirectory("", IoQueue.LOG, failure -> {});
      run.run(Duration.ofSeconds(1));
      disk.rename("old", "new", IoQueue.LOG, failure -> {});
      run.run(Duration.ofSeconds(1));
      run.crash(A);
      outcomes.add(run.world(A).disk().list(""));
    }
    assertThat(outcomes).containsExactlyInAnyOrder(List.of("old"), List.of("new"));
  }

  @Test
  void writesKeepFailingAfterAFailedFsync() throws IOException {
    DiskFile file = simulation.world(A).disk().open("file", IoQueue.LOG);
    simulation.disk(A).settings(DiskSettings.HEALTHY.withFailures(0, 1));
    expect("write", file, filled(3, 1));
    file.sync(failure -> done.add("sync" + (failure == null ? "" : " failed")));
    simulation.run(Duration.ofSeconds(1));
    simulation.disk(A).settings(DiskSettings.HEALTHY);
    expect("later", file, filled(3, 1));
    simulation.run(Duration.ofSeconds(1));
    assertThat(done).containsExactly("write", "sync failed", "later failed");
  }

  @Test
  void injectsFsyncFailuresIntoOneDirectoryOnly() throws IOException {
    Disk disk = simulation.world(A).disk();
    simulation.disk(A).failSyncsOf("index");
    for (String path : List.of("index/file", "indexes/file")) {
      disk.open(path, IoQueue.LOG)
          .sync(failure -> done.add(path + (failure == null ? "" : " failed")));
    }
    disk.syncDirectory(
        "index", IoQueue.LOG, failure -> done.add(failure == null ? "" : "names failed"));
    simulation.run(Duration.ofSeconds(1));
    assertThat(done).containsExactly("index/file failed", "indexes/file", "names failed");
  }

  @Test
  void aWriteBeyondTheDiskCapacityFails() throws IOException {
    Disk disk = simulation.world(A).disk();
    simulation.disk(A).settings(DiskSettings.HEALTHY.withCapacity(1000));
    expect("fits", disk.open("one", IoQueue.LOG), filled(900, 1));
    expect("over", disk.open("two", IoQueue.LOG), filled(101, 1));
    simulation.run(Duration.ofSeconds(1));
    assertThat(done).containsExactly("fits", "over failed");
    assertThat(disk.usableBytes()).isEqualTo(100);
  }

  @Test
  void flipBitCorruptsOneStoredBit() throws IOException {
    Disk disk = simulation.world(A).disk();
    expect("write", disk.open("file", IoQueue.LOG), filled(3, 1));
    simulation.run(Duration.ofSeconds(1));
    simulation.disk(A).flipBit("file", 1, 3);
    assertThat(content(disk, "file")).containsExactly(1, 9, 1);
  }

  @Test
  void aBadSectorIsUnreadableUntilItIsRewritten() throws IOException {
    Disk disk = simulation.world(A).disk();
    DiskFile file = disk.open("file", IoQueue.LOG);
    expect("w", file, filled(2000, 7));
    simulation.run(Duration.ofSeconds(1));
    simulation.disk(A).breakSector("file", 600);
    assertThat(file.read(0, ByteBuffer.allocate(512))).isEqualTo(512);
    assertThat(file.read(1024, ByteBuffer.allocate(512))).isEqualTo(512);
    assertThatThrownBy(() -> file.read(0, ByteBuffer.allocate(513)))
        .isInstanceOf(IOException.class);
    expect("w", file, filled(2000, 8));
    simulation.run(Duration.ofSeconds(1));
    assertThat(file.read(0, ByteBuffer.allocate(2000))).isEqualTo(2000);
  }

  /** A restarted process reads all earlier writes, even if they were not synced. */
  @Test
  void unsyncedWritesSurviveAProcessKillButNotAPowerFailure() throws IOException {
    simulation.disk(A).settings(DiskSettings.HEALTHY.withSurvival(0));
    DiskFile file = simulation.world(A).disk().open("file", IoQueue.LOG);
    file.write(0, filled(1000, 1), failure -> {});
    file.sync(failure -> {});
    simulation.world(A).disk().syncDirectory("", IoQueue.LOG, failure -> {});
    file.write(0, filled(1000, 2), failure -> {});
    simulation.run(Duration.ofSeconds(1));
    simulation.kill(A);
    assertThat(content(simulation.world(A).disk(), "file")).containsOnly(2);
    simulation.crash(A);
    assertThat(content(simulation.world(A).disk(), "file")).containsOnly(1);
  }

  /** After a sync has failed, the next one succeeds and stores only what was written since. */
  @Test
  void retryingAFailedFsyncDoesNotPersistTheLostWrites() throws IOException {
    simulation.disk(A).settings(DiskSettings.HEALTHY.withSurvival(0));
    DiskFile file = simulation.world(A).disk().open("file", IoQueue.LOG);
    file.write(0, filled(8192, 1), failure -> {});
    file.sync(failure -> {});
    simulation.world(A).disk().syncDirectory("", IoQueue.LOG, failure -> {});
    simulation.run(Duration.ofSeconds(1));
    simulation.disk(A).settings(simulation.disk(A).settings().withFailures(0, 1));
    file.write(0, filled(8192, 2), failure -> {});
    file.sync(failure -> assertThat(failure).isNotNull());
    simulation.run(Duration.ofSeconds(1));
    simulation.kill(A);
    simulation.disk(A).settings(DiskSettings.HEALTHY.withSurvival(0));
    DiskFile again = simulation.world(A).disk().open("file", IoQueue.LOG);
    again.write(0, filled(4096, 2), failure -> {});
    again.sync(failure -> assertThat(failure).isNull());
    simulation.run(Duration.ofSeconds(1));
    simulation.crash(A);
    byte[] content = content(simulation.world(A).disk(), "file");
    assertThat(Arrays.copyOf(content, 4096)).containsOnly(2);
    assertThat(Arrays.copyOfRange(content, 4096, 8192)).containsOnly(1);
  }

  @Test
  void aSlowDiskTakesLonger() throws IOException {
    simulation.disk(A).settings(DiskSettings.HEALTHY.slower(1000));
    DiskFile file = simulation.world(A).disk().open("file", IoQueue.LOG);
    file.sync(failure -> done.add("sync"));
    simulation.run(Duration.ofMillis(99));
    assertThat(done).isEmpty();
    simulation.run(Duration.ofSeconds(1));
    assertThat(done).containsExactly("sync");
  }
}
