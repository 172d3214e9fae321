package dev.trimaran.server.restore;

import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.launch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.archive.ArchivedEntry;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupWriter;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.operations.format.BackupManifest;
import dev.trimaran.operations.format.CacheShape;
import dev.trimaran.operations.format.ClusterBackupWriter;
import dev.trimaran.operations.format.KeyExport;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.kv.backup.EtcdSnapshotWriter;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.KvMachine;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.RestoreOptions;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.EtcdDirectory;
import dev.trimaran.server.identity.ClusterFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerRestoreTest {

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void writeSnapshot() throws IOException {
    KvMachine machine = new KvMachine(KvLimits.DEFAULT);
    machine.apply(1, 1, KvCommand.put(PutRequest.newBuilder().setKey(KvClient.bytes("a")).build()));
    machine.batchApplied(1);
    try (OutputStream out = Files.newOutputStream(directory.resolve("store.db"))) {
      out.write(new EtcdSnapshotWriter(machine.reader().capture()).writeDatabase(out));
    }
  }

  /** Returns the flags of a node, with {@code @} replaced by the test's directory. */
  private List<String> flags(String more) {
    String line =
        "--name=n1 --data-dir=@data --listen-peer=127.0.0.1:0 --listen-client=127.0.0.1:0 "
            + "--initial-cluster=n1=127.0.0.1:2380 --roles=kv "
            + more;
    return new ArrayList<>(List.of(line.replace("@", directory + "/").split(" ")));
  }

  private static ServerConfig config(List<String> flags) {
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, flags, Map.of()));
  }

  private List<String> restore(String more) throws IOException {
    List<String> flags = flags(more);
    RestoreOptions options = RestoreOptions.extract(flags).orElseThrow();
    return ServerRestore.run(config(flags), options);
  }

  private void assertRejected(String more, String message) {
    assertThatThrownBy(() -> restore(more))
        .isInstanceOfAny(IOException.class, ConfigException.class)
        .hasMessageContaining(message);
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @Test
  void badFlagsAreRejected() {
    assertRejected("--restore", "--restore needs a backup");
    assertRejected("--restore --bump-revision 1", "--restore needs a backup");
    assertRejected("--restore=a --restore=b", "given twice");
    assertRejected("--bump-revision 5", "need --restore");
    assertRejected("--restore @store.db --bump-revision -1", "from 0 to");
    assertRejected("--restore @store.db --bump-revision=1000000000000001", "from 0 to");
    assertRejected("--restore @store.db --roles=events", "does not have the kv role");
    assertRejected("--restore @store.db --initial-cluster-state=rejoin", "rejoin");
    assertRejected("--restore @store.db --restore-keys @keys", "--events-master-key-file");
  }

  private long restoredRevision(String file) throws IOException {
    List<String> flags = flags("--restore @" + file);
    RestoreOptions options = RestoreOptions.extract(flags).orElseThrow();
    try (RestorePlan plan = RestorePlan.prepare(config(flags), options);
        OutputStream out = Files.newOutputStream(directory.resolve("restored.db"))) {
      var reader = plan.store().orElseThrow().machine().reader();
      out.write(new EtcdSnapshotWriter(reader.capture()).writeDatabase(out));
      return reader.revision();
    }
  }

  @Test
  void everyRestoreStartsAboveTheEarlierOnesWhicheverBackupItUses() throws IOException {
    long first = restoredRevision("store.db");
    long ofItsBackup = restoredRevision("restored.db");
    long ofTheOldBackup = restoredRevision("store.db");

    assertThat(ofItsBackup).isGreaterThan(first);
    assertThat(ofTheOldBackup).isGreaterThan(ofItsBackup).isLessThan(1L << 53);
  }

  @Test
  void badBackupsChangeNothing() throws IOException {
    byte[] snapshot = Files.readAllBytes(directory.resolve("store.db"));
    Files.write(directory.resolve("short.db"), Arrays.copyOf(snapshot, 8192));
    Files.writeString(directory.resolve("text"), "not a backup\n".repeat(100));
    Files.createDirectories(directory.resolve("unfinished/event-log"));
    Files.createDirectories(directory.resolve("empty"));

    assertRejected("--restore @missing", "does not exist");
    assertRejected("--restore @short.db", "short.db is not a valid etcd snapshot: it is truncated");
    assertRejected("--restore @text", "not a bbolt database");
    assertRejected("--restore @unfinished", "no manifest");
    assertRejected("--restore @empty", "there is no backup");
    assertRejected("--restore @store.db --quota-backend-bytes=50", "--quota-backend-bytes");
  }

  @Test
  void restoreRejectsKeysEncryptedWithAnotherMasterKey() throws IOException {
    Files.writeString(directory.resolve("master"), "0f".repeat(32));
    var key =
        SubjectKey.newBuilder().setSubject("anna").setWrapped(ByteString.copyFrom(new byte[64]));
    KeyExport.write(directory.resolve("keys"), List.of(key.build()));

    assertRejected(
        "--restore @store.db --restore-keys @keys --roles=kv,events --events-master-key-file=@master",
        "master key of the original cluster");
  }

  /** Writes a backup of the cache, and of an event log that has an entry but no event. */
  private void writeBackupWithoutStore() throws IOException {
    try (var writer = ClusterBackupWriter.open(directory.resolve("backup"))) {
      Files.createFile(writer.cacheFile());
      try (BackupWriter log = Backup.open(writer.eventLog()).write(1024)) {
        log.add(7, List.of(new ArchivedEntry(1, 1, 0, new byte[0])), new byte[1]);
        log.finish(7, 0);
      }
      var contents =
          new BackupManifest.Contents(Optional.of(0L), Optional.empty(), Optional.of(0L));
      writer.finish(Instant.EPOCH, contents, _ -> {});
    }
  }

  @Test
  void restoreRequiresTheEventsRoleAndReportsUnusedFlagsAndFiles() throws IOException {
    writeBackupWithoutStore();
    assertRejected("--restore @backup", "does not have the events role");

    List<String> flags = flags("--restore @backup --bump-revision 0 --roles=events,cache");
    RestoreOptions options = RestoreOptions.extract(flags).orElseThrow();
    try (RestorePlan plan = RestorePlan.prepare(config(flags), options)) {
      assertThat(String.join("\n", plan.notes())).contains("have no effect", "dump.rdb keeps");
    }
  }

  /** Restores a backup of an empty cache, and returns the notes. */
  private List<String> restoreCache(Optional<CacheShape> shape, String flags) throws IOException {
    try (var writer = ClusterBackupWriter.open(directory.resolve("backup"))) {
      Files.createFile(writer.cacheFile());
      writer.finish(
          Instant.EPOCH,
          new BackupManifest.Contents(Optional.of(0L), Optional.empty(), Optional.empty(), shape),
          _ -> {});
    }
    return restore("--restore @backup --roles=cache " + flags).stream()
        .filter(line -> line.startsWith("note: the backup's cache"))
        .toList();
  }

  private int factorAtStart(String more) {
    var ring = config(flags("--roles=cache " + more)).cache().ring().orElseThrow();
    return ring.node().shape().copies();
  }

  @Test
  void theFactorOfABackupIsTheDefaultAndOtherShardsAreReported() throws IOException {
    assertThat(restoreCache(Optional.of(new CacheShape(256, 3)), "--cache-shards=1"))
        .singleElement()
        .asString()
        .contains("had 256 shards and", "give it 1 shard and a replication factor of 3");
    assertThat(factorAtStart("--cache-shards=1")).isEqualTo(3);
    assertThat(factorAtStart("--cache-shards=1 --cache-copies=2")).isEqualTo(2);
    Files.writeString(directory.resolve("data/restored-cache"), "shards=");
    assertThatThrownBy(() -> factorAtStart("--cache-shards=1")).hasMessageContaining("is damaged");
  }

  @Test
  void aRestoreIntoAStandaloneCacheReportsTheShardsOfTheBackup() throws IOException {
    assertThat(restoreCache(Optional.of(new CacheShape(256, 3)), ""))
        .singleElement()
        .asString()
        .contains("standalone", "--cache-shards 256");
  }

  @Test
  void aBackupWithoutTheseSettingsGetsTheUsualDefaults() throws IOException {
    assertThat(restoreCache(Optional.empty(), "--cache-shards=1")).isEmpty();
    assertThat(factorAtStart("--cache-shards=1")).isEqualTo(2);
  }

  @Test
  void detectsAnEtcdDirectoryOnlyIfItHasNoTrimaranFiles() throws IOException {
    Path etcd = directory.resolve("etcd");
    assertThat(EtcdDirectory.objection(etcd)).isEmpty();
    Files.createDirectories(etcd.resolve("member/snap"));
    Files.createFile(etcd.resolve("member/snap/db"));

    assertThat(EtcdDirectory.objection(etcd).orElseThrow()).contains("trimaran server --restore");
    assertRejected("--restore @etcd", "is the data directory of etcd");
    Files.createDirectory(etcd.resolve("wal"));
    assertThat(EtcdDirectory.objection(etcd)).isEmpty();
  }

  @Test
  @Tag("slow")
  void anInterruptedRestoreIsRepeatedButAFinishedOneIsNot() throws IOException {
    Path data = directory.resolve("data");
    restore("--restore @store.db --bump-revision 0");
    long firstClusterId = new ClusterFile(data).read().orElseThrow().clusterId();
    assertThatThrownBy(() -> restore("--restore @store.db"))
        .hasMessageContaining("without --restore");

    Files.createFile(data.resolve("restore.unfinished"));
    Files.copy(directory.resolve("store.db"), data.resolve("store.db"));
    assertThatThrownBy(() -> launch(config(flags("")))).hasMessageContaining("interrupted");
    assertThatThrownBy(() -> restore("--restore @data/store.db")).hasMessageContaining("inside");
    restore("--restore @store.db --bump-revision 100");

    assertThat(new ClusterFile(data).read().orElseThrow().clusterId()).isNotEqualTo(firstClusterId);
    for (long revision = 103; revision <= 104; revision++) {
      try (RunningRoles store = launch(config(flags("")));
          var client =
              KvClient.connect(List.of("127.0.0.1:" + kv(store).clientPorts().getFirst()))) {
        kv(store).publish().join();
        assertThat(client.get("a").join().getKvs(0).getModRevision()).isEqualTo(2);
        assertThat(client.put("b", "").join().getHeader().getRevision()).isEqualTo(revision);
      }
    }
  }
}
