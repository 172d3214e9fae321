package dev.trimaran.events.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.port.Disk;
import dev.trimaran.events.core.index.Candidates;
import dev.trimaran.events.core.index.EventLocation;
import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests index files that are torn, corrupt, missing or stale. */
final class EventIndexSimulationTest {

  private static final NodeId NODE = new NodeId(1);
  private static final int SEGMENT = 100;
  private static final IndexConfig CONFIG =
      new IndexConfig(5, SEGMENT, 4096, 3, 0, Hashes::stream, 1 << 20);

  /** The contents of a state machine checkpoint. */
  private record Checkpoint(long events, byte[] index) {}

  private final List<IOException> failures = new ArrayList<>();

  static LongStream seeds() {
    return Seeds.range(12);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  @Tag("slow")
  void recoversToTheCheckpointAfterACrashAtAnyTime(long seed) throws IOException {
    Simulation simulation = new Simulation(seed);
    EventIndex index =
        new EventIndex(simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
    index.reset();
    Checkpoint checkpoint = new Checkpoint(0, index.capture().toBuffer().array());
    for (int life = 0; life < 15; life++) {
      int batches = simulation.randomness().nextInt(60);
      for (int i = 0; i < batches; i++) {
        add(index, 1 + simulation.randomness().nextInt(40));
        simulation.run(Duration.ofNanos(simulation.randomness().nextInt(400_000)));
        if (simulation.randomness().nextInt(10) == 0) {
          checkpoint = new Checkpoint(index.view().next(), index.capture().toBuffer().array());
        }
      }
      simulation.crash(NODE);
      index =
          new EventIndex(
              simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
      assertThat(index.restore(checkpoint.events(), ByteBuffer.wrap(checkpoint.index()))).isTrue();
      assertThat(index.view().next()).isEqualTo(checkpoint.events());
      verify(index.view());
      simulation.run(Duration.ofMillis(100));
      verify(index.view());
      assertThat(simulation.disk(NODE).paths()).noneMatch(path -> path.endsWith(".tmp"));
    }
    assertThat(failures).isEmpty();
  }

  @Test
  void readersSeePublishedEventsWhileSegmentsAreSealed() throws IOException {
    Simulation simulation = new Simulation(3);
    EventIndex index =
        new EventIndex(simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
    add(index, 1050);
    IndexView before = index.view();
    verify(before);
    simulation.run(Duration.ofSeconds(1));
    verify(before);
    verify(index.view());
    assertThat(simulation.disk(NODE).paths()).hasSize(10);
    assertThat(index.view().segments()).hasSize(11);
    index.recorded(SampleEvents.entry(1050), 0, SampleEvents.at(1050));
    assertThat(index.view().next()).as("not published yet").isEqualTo(1050);
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "torn", "empty", "footer", "directory", "another's"})
  void rebuildsADamagedIndex(String damage) throws IOException {
    Simulation simulation = new Simulation(9);
    EventIndex index =
        new EventIndex(simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
    add(index, 550);
    simulation.run(Duration.ofSeconds(1));
    Checkpoint checkpoint = new Checkpoint(550, index.capture().toBuffer().array());
    simulation.crash(NODE);
    String path = "index/00000000000000000200.idx";
    long size = simulation.disk(NODE).size(path);
    var disk = simulation.world(NODE).disk();
    IndexConfig config = CONFIG;
    switch (damage) {
      case "missing" -> disk.delete(path, Disk.IoQueue.BULK, failure -> {});
      case "torn" -> disk.open(path, Disk.IoQueue.BULK).truncate(size / 2, failure -> {});
      case "empty" -> disk.open(path, Disk.IoQueue.BULK).truncate(0, failure -> {});
      case "footer" -> simulation.disk(NODE).flipBit(path, size - 20, 3);
      case "directory" -> simulation.disk(NODE).flipBit(path, size - 60, 3);
      default -> config = new IndexConfig(6, SEGMENT, 4096, 3, 0, Hashes::stream, 1 << 20);
    }
    simulation.run(Duration.ofSeconds(1));
    index =
        new EventIndex(simulation.world(NODE), config, 7, MemoryAccount.forRoles(), failures::add);
    if (!damage.equals("missing")) {
      // A start reads no index file. The first read finds the damage, and deletes the file.
      assertThat(index.restore(checkpoint.events(), ByteBuffer.wrap(checkpoint.index()))).isTrue();
      IndexView damaged = index.view();
      assertThatThrownBy(() -> verify(damaged)).isInstanceOf(DamagedFileException.class);
      simulation.run(Duration.ofSeconds(1));
    }
    assertThat(index.restore(checkpoint.events(), ByteBuffer.wrap(checkpoint.index()))).isFalse();
    assertThat(index.view().next()).isZero();
    index.reset();
    add(index, 700);
    simulation.run(Duration.ofSeconds(1));
    verify(index.view());
    checkpoint = new Checkpoint(700, index.capture().toBuffer().array());
    simulation.crash(NODE);
    index =
        new EventIndex(simulation.world(NODE), config, 7, MemoryAccount.forRoles(), failures::add);
    assertThat(index.restore(checkpoint.events(), ByteBuffer.wrap(checkpoint.index()))).isTrue();
    verify(index.view());
  }

  @Test
  void neverReturnsDataFromACorruptBlock() throws IOException {
    Simulation simulation = new Simulation(9);
    EventIndex index =
        new EventIndex(simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
    add(index, 550);
    simulation.run(Duration.ofSeconds(1));
    String path = "index/00000000000000000200.idx";
    simulation.disk(NODE).flipBit(path, 40, 1);
    EventIndex damaged = index;
    assertThatThrownBy(() -> verify(damaged.view()))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining(path)
        .hasMessageContaining("restart");
    Checkpoint checkpoint = new Checkpoint(550, index.capture().toBuffer().array());
    simulation.run(Duration.ofSeconds(1));
    simulation.crash(NODE);
    index =
        new EventIndex(simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
    assertThat(index.restore(checkpoint.events(), ByteBuffer.wrap(checkpoint.index()))).isFalse();
  }

  /** After a failed fsync, other writes to the same directory may be lost too. */
  @Test
  void reportsAFailedFsyncWhenDeletingACorruptFile() {
    Simulation simulation = new Simulation(9);
    EventIndex index =
        new EventIndex(simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
    add(index, 550);
    simulation.run(Duration.ofSeconds(1));
    simulation.disk(NODE).flipBit("index/00000000000000000200.idx", 40, 1);
    simulation.disk(NODE).failSyncsOf("index");
    assertThatThrownBy(() -> verify(index.view())).isInstanceOf(DamagedFileException.class);
    simulation.run(Duration.ofSeconds(1));
    assertThat(failures).hasSize(1);
  }

  /** The index can be rebuilt from the log, so it may stay in memory while the disk is full. */
  @ParameterizedTest
  @ValueSource(ints = {0, 100, 1_000, 3_000, 5_000, 8_000, 12_000})
  void keepsSegmentsInMemoryWhileTheDiskIsFull(int room) throws IOException {
    Simulation simulation = new Simulation(9);
    simulation.disk(NODE).settings(DiskSettings.HEALTHY.withCapacity(room));
    EventIndex index =
        new EventIndex(simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
    add(index, 350);
    simulation.run(Duration.ofMinutes(1));
    verify(index.view());
    Checkpoint checkpoint = new Checkpoint(350, index.capture().toBuffer().array());
    simulation.crash(NODE);
    index =
        new EventIndex(simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
    assertThat(index.restore(checkpoint.events(), ByteBuffer.wrap(checkpoint.index()))).isTrue();
    simulation.run(Duration.ofMinutes(1));
    verify(index.view());
    assertThat(simulation.disk(NODE).paths()).noneMatch(path -> path.endsWith(".tmp"));
    simulation.disk(NODE).settings(DiskSettings.HEALTHY);
    simulation.run(Duration.ofMinutes(1));
    verify(index.view());
    assertThat(simulation.disk(NODE).paths()).hasSize(3);
    assertThat(failures).isEmpty();
  }

  /** A failed fsync must not be retried. */
  @Test
  void reportsAFailedFsyncOnce() {
    Simulation simulation = new Simulation(9);
    simulation.disk(NODE).settings(DiskSettings.HEALTHY.withFailures(0, 1));
    EventIndex index =
        new EventIndex(simulation.world(NODE), CONFIG, 7, MemoryAccount.forRoles(), failures::add);
    add(index, 350);
    simulation.run(Duration.ofSeconds(1));
    assertThat(failures).hasSize(1);
    assertThat(simulation.disk(NODE).paths()).noneMatch(path -> path.endsWith(".idx"));
  }

  private static void add(EventIndex index, int count) {
    long first = index.view().next();
    long end = first + count + (first + count) % 2; // whole entries
    for (long position = first; position < end; position += 2) {
      index.recorded(SampleEvents.entry(position), 0, SampleEvents.at(position));
      index.recorded(SampleEvents.entry(position), 1, SampleEvents.at(position + 1));
    }
    index.publish();
  }

  private static void verify(IndexView view) throws IOException {
    long[] types = new long[3];
    for (Segment<IOException> segment : view.segments()) {
      for (int type = 0; type < 3; type++) {
        types[type] += segment.count(SampleEvents.type(type));
      }
    }
    for (int type = 0; type < 3; type++) {
      assertThat(types[type]).isGreaterThanOrEqualTo((view.next() - type + 2) / 3);
    }
    for (long position = 0; position < view.next(); position++) {
      Segment<IOException> segment = view.segmentAt(position);
      EventLocation place = segment.locations(position, 1).at(position);
      assertThat(place)
          .isEqualTo(
              new EventLocation(
                  SampleEvents.entry(position),
                  SampleEvents.number(position),
                  position / SampleEvents.STREAMS));
      Candidates found = new Candidates(place.revision(), place.revision());
      segment.find(Hashes.stream(SampleEvents.stream(position % SampleEvents.STREAMS)), found);
      assertThat(found.positionsOf(place.revision())).containsExactly(position);
    }
  }
}
