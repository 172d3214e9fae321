package dev.trimaran.raft.node.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.memory.MemoryDisk;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SnapshotStoreTest {

  private static final StorageIdentity IDENTITY = new StorageIdentity(7, 1, new NodeId(1));
  private static final Configuration VOTERS =
      Configuration.of(Set.of(new NodeId(1), new NodeId(2)));
  private static final List<String> CHUNKS = List.of("first ", "second ", "third");

  private static SnapshotMeta at(long index) {
    return new SnapshotMeta(index, 3, VOTERS);
  }

  private static ChunkSource source() {
    Deque<String> rest = new ArrayDeque<>(CHUNKS);
    return new ChunkSource() {
      @Override
      public byte[] next() {
        String next = rest.poll();
        return next == null ? new byte[0] : next.getBytes(UTF_8);
      }

      @Override
      public void close() {}
    };
  }

  /** A store with its loop. */
  private static final class Fixture implements SnapshotStore.Listener {
    final MemoryDisk disk;
    final SnapshotStore store;
    final List<String> told = new ArrayList<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();

    Fixture(MemoryDisk disk) throws IOException {
      this.disk = disk;
      store =
          new SnapshotStore(
              disk, IDENTITY, FoundSnapshot.read(disk, IDENTITY).intact(), tasks::add, this);
    }

    void turn() {
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
    }

    void take(long index) {
      store.write(at(index), "table".getBytes(UTF_8), source());
      turn();
    }

    @Override
    public void taken(SnapshotMeta meta) {
      told.add("taken " + meta.index());
    }

    @Override
    public void onAbandoned(IOException cause) {
      told.add("refused " + cause.getMessage());
    }

    @Override
    public void received(SnapshotMeta meta, String path) {
      told.add("received " + meta.index());
    }

    @Override
    public void chunkWritten(long snapshotIndex, long nextOffset) {
      told.add("written " + nextOffset);
    }

    @Override
    public void failed(IOException cause) {
      told.add("failed " + cause.getMessage());
    }
  }

  private static @Nullable String content(MemoryDisk disk) throws IOException {
    FoundSnapshot found = FoundSnapshot.read(disk, IDENTITY);
    if (found.damaged() != null) {
      throw found.damaged().cause();
    }
    SnapshotStore.Stored stored = found.intact();
    if (stored == null) {
      return null;
    }
    try (SnapshotReader reader = SnapshotReader.open(disk, stored.path(), IDENTITY)) {
      assertThat(reader.sessions()).asString().isEqualTo("table");
      String machine = new String(reader.machine().readAllBytes(), UTF_8);
      return reader.meta().index() + ": " + machine;
    }
  }

  @Test
  void readsBackAStoredSnapshot() throws IOException {
    Fixture fixture = new Fixture(new MemoryDisk());
    fixture.take(10);
    assertThat(fixture.told).containsExactly("taken 10");
    assertThat(content(fixture.disk)).isEqualTo("10: first second third");
  }

  @Test
  void theCleanupAtStartupDoesNotDeleteTheNextSnapshot() throws IOException {
    var simulation = new Simulation(1);
    Disk disk = simulation.world(new NodeId(1)).disk();
    disk.open("snapshot/writing.tmp", Disk.IoQueue.BULK).close();
    Fixture listener = new Fixture(new MemoryDisk());
    var latest = FoundSnapshot.read(disk, IDENTITY).intact();
    new SnapshotStore(disk, IDENTITY, latest, Runnable::run, listener)
        .write(at(10), "table".getBytes(UTF_8), source());
    simulation.run(Duration.ofSeconds(1));
    assertThat(listener.told).containsExactly("taken 10");
  }

  @Test
  void aCrashAtAnyStepLeavesTheOldOrTheNewSnapshot() throws IOException {
    Fixture whole = new Fixture(new MemoryDisk());
    whole.take(10);
    MemoryDisk before = whole.disk.copy();
    Fixture measure = new Fixture(before.copy());
    measure.take(20);
    int steps = measure.disk.operations().size();
    for (int step = 0; step <= steps; step++) {
      MemoryDisk disk = before.copy();
      Fixture dying = new Fixture(disk);
      disk.dieAt(step);
      dying.take(20);
      MemoryDisk after = disk.copy();
      boolean told = dying.told.contains("taken 20");
      if (told) {
        assertThat(content(after)).startsWith("20:");
      } else {
        assertThat(content(after))
            .as("step " + step)
            .isIn("10: first second third", "20: first second third");
      }
      assertThat(after.paths()).noneMatch(path -> path.endsWith(".tmp"));
    }
  }

  @Test
  void discardsAPartialSnapshotWhenTheDiskIsFull() throws IOException {
    Fixture fixture = new Fixture(new MemoryDisk());
    fixture.take(10);
    fixture.disk.full(true);
    fixture.take(20);
    assertThat(fixture.told).hasSize(2).startsWith("taken 10");
    assertThat(fixture.told.getLast()).startsWith("refused No space left on device");
    assertThat(fixture.disk.paths()).containsExactly(Format.path(10, 3));
    fixture.disk.full(false);
    fixture.take(30);
    assertThat(content(fixture.disk)).startsWith("30:");
  }

  @Test
  void aWriteErrorIsNotMistakenForAFullDisk() throws IOException {
    Fixture taking = new Fixture(new MemoryDisk());
    taking.disk.writesFail();
    taking.take(10);
    assertThat(taking.told).containsExactly("failed Input/output error");
    Fixture receiving = new Fixture(new MemoryDisk());
    receiving.disk.writesFail();
    receiving.store.writeChunk(at(30), 0, new byte[16]);
    receiving.turn();
    assertThat(receiving.told).containsExactly("failed Input/output error");
  }

  @Test
  void detectsEveryFlippedBit() throws IOException {
    Fixture fixture = new Fixture(new MemoryDisk());
    fixture.take(10);
    String path = fixture.disk.paths().getFirst();
    int length = fixture.disk.bytes(path).length;
    for (int at = 0; at < length; at++) {
      MemoryDisk flipped = fixture.disk.copy();
      flipped.bytes(path)[at] ^= 4;
      assertThatThrownBy(() -> content(flipped))
          .as("flipped at " + at)
          .isInstanceOf(DamagedFileException.class)
          .hasMessageContaining(path);
      MemoryDisk cut = fixture.disk.copy();
      cut.bytes(path, Arrays.copyOf(cut.bytes(path), at));
      assertThatThrownBy(() -> content(cut)).isInstanceOf(DamagedFileException.class);
    }
  }

  @Test
  void transfersASnapshotInChunksAndVerifiesItBeforeInstallation() throws IOException {
    Fixture leader = new Fixture(new MemoryDisk());
    leader.take(30);
    Fixture follower = new Fixture(new MemoryDisk());
    follower.take(10);
    long offset = 0;
    boolean last = false;
    while (!last) {
      SnapshotStore.Chunk chunk = leader.store.read(30, offset, 16);
      assertThat(chunk).isNotNull();
      if (chunk == null) {
        return;
      }
      follower.store.writeChunk(chunk.meta(), offset, chunk.data());
      follower.turn();
      offset += chunk.data().length;
      assertThat(follower.told).endsWith("written " + offset);
      last = chunk.last();
      assertThat(content(follower.disk.copy())).startsWith("10:");
    }
    follower.store.install(at(30));
    follower.turn();
    assertThat(follower.told).endsWith("received 30");
    assertThat(content(follower.disk)).isEqualTo("30: first second third");
  }

  /** The disk fills up after the check for free space has passed. */
  @Test
  void writesAChunkOnceDiskSpaceIsAvailable() throws IOException {
    Fixture leader = new Fixture(new MemoryDisk());
    leader.take(30);
    SnapshotStore.Chunk whole = Objects.requireNonNull(leader.store.read(30, 0, 1 << 20));
    byte[] first = Arrays.copyOf(whole.data(), 16);
    byte[] rest = Arrays.copyOfRange(whole.data(), 16, whole.data().length);
    Fixture follower = new Fixture(new MemoryDisk());
    follower.store.writeChunk(at(30), 0, first);
    follower.turn();
    follower.disk.full(true);
    follower.store.writeChunk(at(30), 16, rest);
    follower.turn();
    follower.store.checkSpace();
    follower.turn();
    assertThat(follower.told).containsExactly("written 16");
    follower.disk.full(false);
    follower.store.checkSpace();
    follower.turn();
    follower.store.install(at(30));
    follower.turn();
    assertThat(follower.told).endsWith("written " + whole.data().length, "received 30");
    assertThat(content(follower.disk)).isEqualTo("30: first second third");
  }

  @Test
  void aDamagedTransferReplacesNothing() throws IOException {
    Fixture leader = new Fixture(new MemoryDisk());
    leader.take(30);
    Fixture follower = new Fixture(new MemoryDisk());
    follower.take(10);
    SnapshotStore.Chunk chunk = leader.store.read(30, 0, 1 << 20);
    assertThat(chunk).isNotNull();
    if (chunk != null) {
      chunk.data()[chunk.data().length / 2] ^= 1;
      follower.store.writeChunk(at(30), 0, chunk.data());
      follower.turn();
      follower.store.install(at(30));
      follower.turn();
    }
    assertThat(follower.told.getLast()).startsWith("failed");
    assertThat(content(follower.disk)).startsWith("10:");
  }

  @Test
  void retainsThePreviousSnapshot() throws IOException {
    Fixture fixture = new Fixture(new MemoryDisk());
    fixture.take(10);
    fixture.take(20);
    fixture.take(30);
    assertThat(fixture.disk.paths()).containsExactly(Format.path(20, 3), Format.path(30, 3));
    assertThat(fixture.store.read(20, 0, 10)).isNotNull();
    assertThat(fixture.store.read(10, 0, 10)).isNull();
  }

  @Test
  void anOlderSnapshotDoesNotReplaceANewerSnapshot() throws IOException {
    Fixture fixture = new Fixture(new MemoryDisk());
    fixture.take(30);
    fixture.take(20);
    assertThat(fixture.told).containsExactly("taken 30", "taken 30");
    assertThat(content(fixture.disk)).startsWith("30:");
  }

  @Test
  void anotherClustersSnapshotIsRefused() throws IOException {
    Fixture fixture = new Fixture(new MemoryDisk());
    fixture.take(10);
    assertThatThrownBy(
            () -> FoundSnapshot.read(fixture.disk, new StorageIdentity(8, 1, new NodeId(1))))
        .isInstanceOf(WrongDirectoryException.class);
  }
}
