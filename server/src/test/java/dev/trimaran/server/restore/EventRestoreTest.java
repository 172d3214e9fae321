package dev.trimaran.server.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupTransfer;
import dev.trimaran.events.client.archive.BackupWriter;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.backup.ReadLogReq;
import dev.trimaran.events.client.backup.ReadLogResp;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.events.EventCalls;
import dev.trimaran.server.host.DataDirectory;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.tls.ServerTls;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a cluster under writes and across a failover, and restores the backups. */
class EventRestoreTest {

  private static final int EVENT_BYTES = 100_000;
  private static final int BEFORE = 60;

  @TempDir private Path directory = Path.of("");

  private static AppendResp append(InProcessCluster store, int node, int number) throws Exception {
    String metadata = "{\"n\":" + number + "}";
    return EventCalls.append(
        store, node, number, metadata, ByteString.copyFrom(new byte[EVENT_BYTES]));
  }

  /**
   * Starts a backup from the leader, stops the leader after a few pages, and resumes on other
   * nodes.
   */
  private static long backUpAcrossALossOfTheLeader(InProcessCluster cluster, int leader, Path to)
      throws IOException {

    AtomicInteger pages = new AtomicInteger();
    try (BackupWriter writer = Backup.open(to).write(1 << 20)) {
      BackupTransfer transfer =
          new BackupTransfer(
              writer,
              (lastIndex, goalIndex) -> {
                if (pages.incrementAndGet() == 2) {
                  cluster.stop(leader);
                }
              });
      assertThatThrownBy(() -> transfer.run(read(cluster.channel(leader, Port.EVENTS))))
          .isInstanceOf(StatusRuntimeException.class);
      assertThat(writer.lastIndex()).as("a part had come").isPositive();
      return transfer.run(read(cluster.channel(leader % 3 + 1, Port.EVENTS)));
    }
  }

  private static java.util.function.Function<ReadLogReq, Iterator<ReadLogResp>> read(
      ManagedChannel channel) {
    return request -> BackupGrpc.newBlockingStub(channel).read(request);
  }

  @Test
  @Tag("slow")
  void aBackupTakenUnderLoadAcrossAFailoverRestoresAWritableCluster() throws Exception {
    Path backup = directory.resolve("backup");
    List<ReadResp.ReadEvent> expected;
    long position;
    try (InProcessCluster cluster =
        new InProcessCluster(directory.resolve("old"), 3, "--roles=events").startAll()) {
      for (int i = 0; i < BEFORE; i++) {
        assertThat(append(cluster, 1, i).hasSuccess()).isTrue();
      }
      int leader = EventCalls.leader(cluster);
      int writer = leader % 3 + 1;
      AtomicBoolean enough = new AtomicBoolean();
      CompletableFuture<Integer> load = load(cluster, writer, enough);
      position = backUpAcrossALossOfTheLeader(cluster, leader, backup);
      enough.set(true);
      int appended = load.get(60, TimeUnit.SECONDS);
      expected = EventCalls.all(cluster, writer);
      assertThat(expected).hasSize(appended);
      assertThat(position).isBetween((long) BEFORE, (long) appended);
    }
    InProcessCluster restored = new InProcessCluster(directory.resolve("new"), 3, "--roles=events");
    Path elsewhere = directory.resolve("disk");
    Files.createDirectories(elsewhere.resolve("lost+found"));
    Path link = restored.config(1).member().dataDir();
    Files.createDirectories(directory.resolve("new"));
    Files.createSymbolicLink(link, elsewhere);
    Path mounted = Files.createDirectory(restored.config(2).member().dataDir());
    Object inode = Files.readAttributes(mounted, BasicFileAttributes.class).fileKey();
    for (ServerConfig config : restored.configs()) {
      assertThat(EventRestore.run(config, backup)).isEqualTo(position);
    }
    assertThat(link).as("a link stays one").isSymbolicLink();
    assertThat(elsewhere.resolve("group-0000000000000002")).isDirectory();
    assertThat(Files.readAttributes(mounted, BasicFileAttributes.class).fileKey())
        .as("a mounted directory can't be replaced")
        .isEqualTo(inode);
    try (restored) {
      restored.startAll();
      for (int node = 1; node <= 3; node++) {
        assertThat(EventCalls.all(restored, node)).isEqualTo(expected.subList(0, (int) position));
      }
      AppendResp next = append(restored, 2, 1_000_000);
      assertThat(next.getSuccess().getCurrentRevision()).isEqualTo(position);
      assertThat(next.getSuccess().getPosition().getCommitPosition()).isEqualTo(position + 1);
    }
  }

  /**
   * Appends until told to stop. An append with an unknown outcome is retried even after that,
   * because the returned count would otherwise miss an event that may have been written.
   */
  private static CompletableFuture<Integer> load(
      InProcessCluster cluster, int node, AtomicBoolean enough) {
    CompletableFuture<Integer> appended =
        new CompletableFuture<Integer>().orTimeout(120, TimeUnit.SECONDS);
    Thread.ofVirtual()
        .start(() -> {
          int next = BEFORE;
          boolean isOutcomeUnknown = false;
          try {
            while (!appended.isDone() && (isOutcomeUnknown || !enough.get())) {
              try {
                assertThat(append(cluster, node, next).hasSuccess()).isTrue();
                next++;
                isOutcomeUnknown = false;
              } catch (StatusRuntimeException | io.grpc.StatusException | ExecutionException e) {
                isOutcomeUnknown = true;
              }
              Await.pause(Duration.ofMillis(10));
            }
            appended.complete(next);
          } catch (Exception | AssertionError e) {
            appended.completeExceptionally(e);
          }
        });
    return appended;
  }

  @Test
  void aServerDoesNotStartAfterAnInterruptedRestore() throws Exception {
    ServerConfig config =
        new InProcessCluster(directory.resolve("part"), 3, "--roles=events").config(1);
    Path data = config.member().dataDir();
    DataDirectory.beginRestore(data);
    Path rest = Files.createDirectories(data.resolve("group-0000000000000002/wal"));
    assertThatThrownBy(() -> RaftHost.open(config, ServerTls.load(config), Instruments.NONE))
        .hasMessageContainingAll(
            "a restore was interrupted", "Run the same command with --restore-events");
    DataDirectory.beginRestore(data);
    assertThat(rest.getParent()).as("begins anew").doesNotExist();
    DataDirectory.endRestore(data);
    RaftHost.open(config, ServerTls.load(config), Instruments.NONE).close();
  }

  @Test
  void rejectsAMissingOrIncompleteBackupAndANonEmptyDirectory() throws Exception {
    Path backup = directory.resolve("backup");
    InProcessCluster cluster = new InProcessCluster(directory.resolve("one"), 3, "--roles=events");
    ServerConfig config = cluster.config(1);
    assertThatThrownBy(() -> EventRestore.run(config, backup))
        .hasMessageContaining("there is no backup in " + backup);
    try (BackupWriter writer = Backup.open(backup).write(1)) {
      writer.add(
          1,
          List.of(new dev.trimaran.events.client.archive.ArchivedEntry(1, 1, 0, new byte[1])),
          new byte[0]);
    }
    assertThatThrownBy(() -> EventRestore.run(config, backup))
        .hasMessageContaining("is incomplete; run trimaran stream backup again");
    Files.createDirectories(config.member().dataDir());
    Files.writeString(config.member().dataDir().resolve("mine"), "mine");
    assertThatThrownBy(() -> EventRestore.run(config, backup))
        .hasMessageContaining("is not empty, and a backup can be restored only into a new cluster");
  }
}
