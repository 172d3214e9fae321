package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an uncompacted log with real files, sockets and threads. */
@Tag("slow")
class KeptLogOnFilesTest {

  private static final WalConfig SMALL = new WalConfig(256 << 10, 64 << 10, 1, 0);

  private static final NodeLimits LIMITS =
      new NodeLimits(
          4096, 1000, 1000, 5000, 5000, 4096, Duration.ofSeconds(20), Duration.ofSeconds(2));

  @TempDir private Path directory;

  private record Running(RealWorld real, RaftNode node, DigestMachine machine)
      implements AutoCloseable {
    @Override
    public void close() {
      node.close();
      real.close();
    }
  }

  private Running start(NodeId id, Set<NodeId> voters, Map<NodeId, InetSocketAddress> addresses)
      throws IOException {
    InetSocketAddress listen =
        addresses.getOrDefault(
            id, new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()));
    Map<NodeId, InetSocketAddress> peers = new TreeMap<>(addresses);
    peers.remove(id);
    RealWorld real =
        RealWorld.open(new RealWorldConfig(id, 9, directory.resolve("n" + id), listen, peers));
    DigestMachine machine = new DigestMachine();
    RaftNodeConfig config =
        RaftNodeConfig.of(id, 9, voters)
            .withRetention(Retention.KEEP)
            .withSnapshots(new SnapshotPolicy(500, Long.MAX_VALUE, 50))
            .withLimits(LIMITS)
            .withWal(SMALL);
    return new Running(real, RaftNode.start(real.world(), config, machine), machine);
  }

  private static byte[] command(int number) {
    byte[] command = new byte[900];
    ByteBuffer.wrap(command).putInt(number);
    return command;
  }

  private static void write(RaftNode node, int from, int count) {
    List<CompletableFuture<?>> all = new ArrayList<>();
    for (int i = from; i < from + count; i++) {
      all.add(node.propose(command(i)));
      if (all.size() == 100) {
        all.forEach(CompletableFuture::join);
        all.clear();
      }
    }
    all.forEach(CompletableFuture::join);
  }

  private static int commands(LogReader log) throws IOException {
    int commands = 0;
    for (long next = 1; next <= log.lastIndex(); ) {
      List<Entry> page = log.read(next, 1000, 100_000);
      for (Entry entry : page) {
        assertThat(entry.index()).isEqualTo(next++);
        if (entry.kind() == EntryKind.COMMAND) {
          assertThat(LogReader.command(entry)).isEqualTo(ByteBuffer.wrap(command(commands++)));
        }
      }
    }
    return commands;
  }

  /** Reads random entries until it is stopped, and is occasionally interrupted. */
  private static long readAtRandom(LogReader log, Random random, BooleanSupplier done) {
    long read = 0;
    while (!done.getAsBoolean() || read == 0) {
      long last = log.lastIndex();

      long index = 1 + random.nextLong(last);
      if (random.nextInt(50) == 0) {
        Thread.currentThread().interrupt();
      }
      try {
        assertThat(log.read(index).index()).isEqualTo(index);
        read++;
      } catch (InterruptedIOException e) {
        assertThat(Thread.interrupted()).isTrue();
      } catch (IOException e) {
        throw new AssertionError(e);
      }
      boolean _ = Thread.interrupted();
    }
    return read;
  }

  @Test
  void supportsConcurrentReadsDuringAppendsAndReplaysFromTheCheckpoint() throws Exception {
    NodeId id = new NodeId(1);
    try (Running running = start(id, Set.of(id), Map.of())) {
      RaftNode node = running.node();
      Await.until(
          "a leader is elected",
          () -> node.view().role() == Role.LEADER && node.log().lastIndex() > 0);
      AtomicLong stop = new AtomicLong();
      List<CompletableFuture<Long>> readers = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        var random = new Random(i);
        readers.add(
            CompletableFuture.supplyAsync(
                () -> readAtRandom(node.log(), random, () -> stop.get() > 0),
                Thread::startVirtualThread));
      }
      write(node, 0, 5000);
      stop.set(1);
      for (CompletableFuture<Long> reader : readers) {
        assertThat(reader.get()).isPositive();
      }
      assertThat(commands(node.log())).isEqualTo(5000);
      Await.asserted(() -> assertThat(node.metrics().snapshotsTaken()).isPositive());
    }
    try (Running again = start(id, Set.of(id), Map.of())) {
      Await.until("the log is replayed", () -> again.machine().count() == 5000);
      assertThat(again.machine().applied()).as("replayed").isLessThan(2000);
      assertThat(again.node().log().firstIndex()).isEqualTo(1);
      assertThat(commands(again.node().log())).isEqualTo(5000);
    }
  }

  @Test
  void aLaggingFollowerCatchesUpFromTheLeadersDisk() throws Exception {
    NodeId low = new NodeId(1);
    NodeId high = new NodeId(2);
    NodeId late = new NodeId(3);
    Set<NodeId> voters = Set.of(low, high, late);
    try (Running first = start(low, voters, Map.of());
        Running second = start(high, voters, Map.of(low, first.real().address()))) {
      first.real().peer(high, second.real().address());
      Await.until(
          "a leader is elected",
          () -> first.node().view().leader() != null && second.node().view().leader() != null);
      write(first.node(), 0, 5000);
      Await.until("old entries leave memory", () -> first.node().view().firstIndex() > 1000);
      long term = first.node().view().term();
      var known = Map.of(low, first.real().address(), high, second.real().address());
      try (Running third = start(late, voters, known)) {
        first.real().peer(late, third.real().address());
        second.real().peer(late, third.real().address());
        Await.until(
            "the follower catches up", () -> third.machine().digest() == first.machine().digest());
        assertThat(third.node().log().firstIndex()).isEqualTo(1);
        assertThat(commands(third.node().log())).isEqualTo(5000);
        assertThat(third.node().metrics().snapshotsInstalled()).isZero();
        long fed = first.node().metrics().entriesFed() + second.node().metrics().entriesFed();
        assertThat(fed).isPositive();
        assertThat(first.node().view().term()).as("no election meanwhile").isEqualTo(term);
      }
    }
  }
}
