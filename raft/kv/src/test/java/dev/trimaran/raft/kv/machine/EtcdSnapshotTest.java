package dev.trimaran.raft.kv.machine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.backup.EtcdSnapshotReader;
import dev.trimaran.raft.kv.backup.EtcdSnapshotReader.QuotaExceededException;
import dev.trimaran.raft.kv.backup.EtcdSnapshotWriter;
import dev.trimaran.raft.kv.backup.LoadedSnapshot;
import dev.trimaran.raft.kv.bolt.BoltWriter;
import dev.trimaran.raft.kv.bolt.BoltWriter.Item;
import dev.trimaran.raft.kv.lease.LeaseTable.Lease;
import dev.trimaran.raft.kv.mvcc.Version;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdSnapshotTest {

  @TempDir Path directory;

  private final KvMachine machine = new KvMachine(KvLimits.DEFAULT);

  private void apply(byte[] command) {
    machine.apply(1, 1, command);
    machine.batchApplied(1);
  }

  private static byte[] encode(StoreCapture capture) throws IOException {
    var out = new ByteArrayOutputStream();
    out.write(new EtcdSnapshotWriter(capture).writeDatabase(out));
    return out.toByteArray();
  }

  private byte[] snapshot() throws IOException {
    return encode(machine.reader().capture());
  }

  private LoadedSnapshot load(byte[] file, KvLimits limits, long bump) throws IOException {
    try (FileChannel channel = FileChannel.open(Files.write(directory.resolve("db"), file))) {
      return EtcdSnapshotReader.load(channel, limits, RevisionBump.by(bump), true);
    }
  }

  private LoadedSnapshot load(byte[] file) throws IOException {
    return load(file, KvLimits.DEFAULT, 0);
  }

  private byte[] randomCommand(Random random) {
    String key = "k" + random.nextInt(9);
    long lease = random.nextInt(5) - 2;
    return switch (random.nextInt(12)) {
      case 0 -> Commands.delete(key, "k" + random.nextInt(9));
      case 1, 2 -> Commands.grant(lease == 0 ? 1 : lease);
      case 3 -> Commands.revoke(lease);
      case 4 -> Commands.putBoth(key, key + "b", "");
      case 5 -> Commands.compact(machine.reader().revision() - random.nextInt(8));
      default -> Commands.putCommand(key, "v".repeat(random.nextInt(3000)), lease);
    };
  }

  private static void assertSameStore(KvReader actual, KvReader expected) {
    assertThat(actual.hashKv(0)).isEqualTo(expected.hashKv(0));
    assertThat(actual.keyCount()).isEqualTo(expected.keyCount());
    assertThat(actual.leases()).isEqualTo(expected.leases());
    for (Lease lease : expected.leases()) {
      assertThat(actual.leaseKeys(lease.id()).toArray())
          .isEqualTo(expected.leaseKeys(lease.id()).toArray());
    }
  }

  @Test
  void aLoadedSnapshotEqualsTheStoreAtEveryStep() throws IOException {
    Random random = new Random(1);
    for (int step = 0; step < 80; step++) {
      assertSameStore(load(snapshot()).machine().reader(), machine.reader());
      apply(randomCommand(random));
    }
    byte[] last = snapshot();

    apply(KvCommand.raiseRevision(RevisionBump.by(1000)));

    assertSameStore(load(last, KvLimits.DEFAULT, 1000).machine().reader(), machine.reader());
    assertSameStore(load(snapshot()).machine().reader(), machine.reader());
  }

  @Test
  void laterWritesAndCompactionsDoNotChangeACapture() throws IOException {
    apply(Commands.putCommand("a", "1", 0));
    apply(Commands.putCommand("a", "2", 0));
    byte[] expected = snapshot();
    StoreCapture capture = machine.reader().capture();

    apply(Commands.delete("a", "b"));
    apply(Commands.compact(4));

    assertThat(machine.reader().sizeBytes()).isZero();
    assertThat(encode(capture)).isEqualTo(expected);
  }

  @Test
  void aCaptureIncludesARevocationThatHasNotBeenPublished() {
    apply(Commands.grant(7));
    apply(Commands.putCommand("a", "1", 7));
    machine.apply(1, 1, Commands.revoke(7));

    StoreCapture capture = machine.reader().capture();

    assertThat(capture.leases()).isEmpty();
    assertThat(capture.versions().getLast().isTombstone()).isTrue();
  }

  @Test
  void aConcurrentCaptureHasTheLeaseOfEveryLiveKey() {
    AtomicBoolean stop = new AtomicBoolean();
    var writer =
        CompletableFuture.runAsync(() -> {
          for (long lease = 1; !stop.get(); lease++) {
            apply(Commands.grant(lease));
            apply(Commands.putCommand("a", "", lease));
            apply(Commands.compact(machine.reader().revision()));
            apply(Commands.revoke(lease));
          }
        });
    try {
      for (int i = 0; i < 3000; i++) {
        StoreCapture capture = machine.reader().capture();
        if (capture.revision() % 2 == 0) {
          Version live = capture.versions().getLast();
          assertThat(live.modRevision()).isEqualTo(capture.revision());
          assertThat(capture.leases()).extracting(Lease::id).containsExactly(live.lease());
        }
      }
    } finally {
      stop.set(true);
      writer.join();
    }
  }

  @Test
  void aSnapshotIsVerifiedAndACopiedDatabaseIsAccepted() throws IOException {
    apply(Commands.putCommand("a", "1", 0));
    byte[] file = snapshot();

    assertThat(load(file).hasChecksum()).isTrue();
    assertThat(load(Arrays.copyOf(file, file.length - 32)).hasChecksum()).isFalse();
    assertThatThrownBy(() -> load(Arrays.copyOf(file, file.length - 1)))
        .hasMessageContaining("truncated");
    file[file.length - 100] ^= 1;
    assertThatThrownBy(() -> load(file)).hasMessageContaining("checksum does not match");
  }

  @Test
  void theQuotaAppliesToWhatRemainsAfterCompaction() throws IOException {
    for (int i = 0; i < 10; i++) {
      apply(Commands.putCommand("a", "v".repeat(1000), 0));
    }
    KvLimits small = new KvLimits(2000, 10, 10);

    assertThatThrownBy(() -> load(snapshot(), small, 0)).isInstanceOf(QuotaExceededException.class);
    assertThat(load(snapshot(), small, 1).machine().reader().keyCount()).isEqualTo(1);
  }

  private static byte[] database(Map<String, List<Item>> buckets) throws IOException {
    var out = new ByteArrayOutputStream();
    new BoltWriter(buckets).writeTo(out);
    return out.toByteArray();
  }

  private static byte[] revision(long main) {
    return ByteBuffer.allocate(17).putLong(main).put((byte) '_').array();
  }

  private static Item item(String key, byte[] value) {
    return Item.of(key.getBytes(US_ASCII), value);
  }

  private static Item put(long main) {
    var key = KeyValue.newBuilder().setKey(Commands.put("a", "", 0).getKey());
    return Item.of(revision(main), key.setModRevision(main).build().toByteArray());
  }

  @Test
  void anUnfinishedCompactionOfEtcd36IsCompleted() throws IOException {
    List<Item> meta =
        List.of(
            item("confState", "{}".getBytes(US_ASCII)),
            item("finishedCompactRev", revision(2)),
            item("scheduledCompactRev", revision(3)),
            item("storageVersion", "3.6.0".getBytes(US_ASCII)));

    LoadedSnapshot loaded =
        load(database(Map.of("key", List.of(put(2), put(3), put(4)), "meta", meta)));

    StoreCapture capture = loaded.machine().reader().capture();
    assertThat(capture.compactedRevision()).isEqualTo(3);
    assertThat(capture.versions()).extracting(Version::modRevision).containsExactly(3L, 4L);
  }

  @Test
  void databasesThatEtcdCannotHaveWrittenAreRejected() {
    Map<String, Map<String, List<Item>>> cases =
        Map.of(
            "another program",
            Map.of("logs", List.of()),
            "invalid revision",
            Map.of("meta", List.of(), "key", List.of(item("a", new byte[1]))),
            "corrupt record",
            Map.of("meta", List.of(), "key", List.of(Item.of(revision(2), new byte[] {-1}))),
            "revision 3 is corrupt",
            Map.of("meta", List.of(), "key", List.of(Item.of(revision(3), put(2).value()))),
            "storage version",
            Map.of("key", List.of(), "meta", List.of(item("storageVersion", new byte[] {'4'}))));

    cases.forEach((message, buckets) ->
        assertThatThrownBy(() -> load(database(buckets))).hasMessageContaining(message));
  }
}
