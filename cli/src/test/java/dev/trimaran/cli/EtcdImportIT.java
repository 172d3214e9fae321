package dev.trimaran.cli;

import static dev.trimaran.cli.KvFixtures.ZERO;
import static dev.trimaran.cli.KvFixtures.awaitEvent;
import static dev.trimaran.cli.KvFixtures.compact;
import static dev.trimaran.cli.KvFixtures.contents;
import static dev.trimaran.cli.KvFixtures.delete;
import static dev.trimaran.cli.KvFixtures.fill;
import static dev.trimaran.cli.KvFixtures.grant;
import static dev.trimaran.cli.KvFixtures.leases;
import static dev.trimaran.cli.KvFixtures.put;
import static dev.trimaran.cli.KvFixtures.revoke;
import static dev.trimaran.raft.client.KvClient.bytes;
import static dev.trimaran.raft.client.KvClient.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.client.config.Service;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports from a real etcd into a local cluster, and back. */
@Tag("slow")
class EtcdImportIT {

  @TempDir private Path directory = Path.of("");

  private final Random random = new Random(Seeds.first());
  private final ScriptedImport script = new ScriptedImport();
  private final AtomicBoolean isWriting = new AtomicBoolean(true);

  @SuppressWarnings("NullAway.Init")
  private EtcdProcess etcd;

  @SuppressWarnings("NullAway.Init")
  private KvClient source;

  @SuppressWarnings("NullAway.Init")
  private KvClient target;

  @AutoClose private final ProcessCluster cluster;

  EtcdImportIT(@TempDir Path temporary) throws IOException {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
  }

  private void start(int nodes) throws IOException {
    etcd = EtcdProcess.start(directory);
    source = etcd.client();
    cluster.create("up --no-cache --no-events --nodes " + nodes);
    target = EtcdProcess.connect(new ClusterDirectory(cluster.directory).endpoints(Service.KV));
    join(source.get("ready"));
  }

  @AfterEach
  void stop() {
    isWriting.set(false);
    if (etcd != null) {
      etcd.close();
    }
    if (target != null) {
      target.close();
    }
  }

  @Test
  @Tag("soak")
  void resumesAfterSigkillAndFollowsWritesAcrossAFailoverOfTheTarget() throws IOException {
    start(3);
    System.out.println("replay the writes with -Dsim.seed=" + Seeds.first());
    int keys = Soak.size(30_000, 100_000);
    String early = KvFixtures.key("key", Soak.size(6_000, 40_000));
    fill(source, "key", keys);
    var writer =
        CompletableFuture.runAsync(
            this::writeUntilStopped, task -> Thread.ofPlatform().start(task));
    var progress = awaitEvent(target, early, Event.EventType.PUT);
    Process first = command("--follow").start();
    try {
      CompletableFuture.anyOf(progress, first.onExit()).join();
    } finally {
      first.destroyForcibly().onExit().join();
    }
    assertThat(contents(target))
        .containsKey(bytes(early))
        .doesNotContainKey(bytes(KvFixtures.key("key", keys - 1)));

    script.beforeCutover =
        () -> {
          try {
            Await.until("the target has a leader", this::killTargetLeader);
            join(source.put("marker", "after the failover"));
            awaitEvent(target, "marker", Event.EventType.PUT).join();
          } finally {
            isWriting.set(false);
            writer.join();
          }
        };
    Invocation resumed = importFromEtcd("--follow");
    assertSucceeds(resumed);
    assertThat(resumed.err()).contains("resuming");
    assertThat(leases(target)).isNotEmpty();
  }

  @Test
  void importedLeasesAreRemovedOnlyWhenTheSourceRemovesThem() throws IOException {
    start(1);
    grant(source, 1, 600);
    put(source, bytes("lasting"), bytes("v"), 1);
    grant(source, 2, 600);
    script.beforeCutover =
        () -> {
          // The short lease is renewed at the source only, until a longer lease has expired there.
          grant(source, 3, 3);
          put(source, bytes("renewed"), bytes("v"), 3);
          grant(source, 4, 8);
          put(source, bytes("expiring"), bytes("v"), 4);
          var expiry = awaitEvent(source, "expiring", Event.EventType.DELETE);
          Await.until(
              "the longer lease expires",
              () -> {
                join(source.keepAlive(3));
                return expiry.isDone();
              });
          expiry.join();
          assertThat(join(target.get("renewed")).getKvs(0).getVersion()).isOne();
          revoke(source, 2);
          revoke(source, 3);
        };
    Invocation ran = importFromEtcd("--follow");
    assertSucceeds(ran);
    assertThat(ran.err()).doesNotContain("scanning all keys again");
    assertThat(leases(target)).isEqualTo(Map.of(1L, 600L));

    script.beforeCutover = () -> revoke(target, 1);
    assertThat(importFromEtcd("--follow --overwrite").err())
        .contains("a lease has ended on the target");
    assertThat(contents(target)).containsKey(bytes("lasting"));
  }

  @Test
  void recoversFromACompactionAndFromALargeBacklog() throws IOException {
    start(1);
    fill(source, "key", 1000);
    script.beforeCopy =
        () -> {
          delete(source, "key-000001");
          compact(source);
        };
    Invocation compacted = importFromEtcd("");
    assertSucceeds(compacted);
    assertThat(compacted.err()).contains("has compacted");

    // The large values follow small ones, so they overflow a page as well as a watch response.
    script.beforeCopy =
        () ->
            IntStream.range(0, 40)
                .forEach(i -> put(source, bytes("large-" + i), randomBytes(1 << 20), 0));
    Invocation overflowed = importFromEtcd("--overwrite");
    assertSucceeds(overflowed);
    assertThat(overflowed.err()).contains("more changes at once");
  }

  @Test
  void followsTheDeletionOfManyKeysInOneRevision() throws IOException {
    start(1);
    fill(source, "many", 50_000);
    script.beforeCutover =
        () -> {
          var range =
              DeleteRangeRequest.newBuilder().setKey(bytes("many")).setRangeEnd(bytes("manz"));
          join(source.delete(range.build()));
        };
    Invocation replayed = importFromEtcd("--follow");
    assertSucceeds(replayed);
    assertThat(replayed.err()).doesNotContain("scanning all keys again");
  }

  @Test
  void doesNotWriteToTheSourceAndCopiesBackToEtcd() throws IOException {
    start(1);
    fill(source, "key", 300);
    grant(source, 7, 600);
    long raftIndex = join(source.status()).getRaftIndex();
    assertSucceeds(importFromEtcd(""));
    assertThat(join(source.status()).getRaftIndex()).isEqualTo(raftIndex);

    script.beforeCutover =
        () -> {
          revoke(target, 7);
          grant(target, 9, 600);
          put(target, ZERO, randomBytes(100), 9);
          delete(target, "key-000002");
        };
    String back =
        "import etcd://"
            + new ClusterDirectory(cluster.directory).endpoints(Service.KV).getFirst()
            + state();
    assertSucceeds(script.run(back + " --follow --overwrite --endpoints " + etcd.address()));
    assertThat(contents(source)).containsKey(ZERO).doesNotContainKey(bytes("key-000002"));
    assertThat(leases(source)).isEqualTo(Map.of(9L, 600L));
  }

  @Test
  void authenticatesAsAUserWhoMayOnlyRead() throws IOException {
    start(1);
    fill(source, "key", 10);
    grant(source, 7, 600);
    put(source, bytes("leased"), bytes("v"), 7);
    var expected = contents(source);
    etcd.etcdctl("user add root:secret");
    etcd.etcdctl("user grant-role root root");
    etcd.etcdctl("role add reader");
    etcd.etcdctl("role grant-permission reader read  --from-key"); // The key is the empty string.
    etcd.etcdctl("user add importer:letmein");
    etcd.etcdctl("user grant-role importer reader");
    etcd.etcdctl("auth enable");
    Invocation anonymous = importFromEtcd("");
    assertThat(anonymous.exit()).isEqualTo(6);
    assertThat(anonymous.err()).contains("--source-user");

    ProcessBuilder login = command("--source-user importer");
    login.environment().put("TRIMARAN_SOURCE_PASSWORD", "wrong");
    assertThat(login.start().onExit().join().exitValue()).isEqualTo(6);
    login.environment().put("TRIMARAN_SOURCE_PASSWORD", "letmein");
    assertThat(login.start().onExit().join().exitValue()).isZero();
    assertThat(contents(target)).isEqualTo(expected);
  }

  /** Returns the import as a process of its own, with a small heap. */
  private ProcessBuilder command(String options) {
    return Invocation.inChildJvm(line(options), "48m");
  }

  private String state() {
    return " --state " + directory.resolve("state");
  }

  private String line(String options) {
    return "import etcd://"
        + etcd.address()
        + state()
        + " --dir "
        + cluster.directory
        + " "
        + options;
  }

  private Invocation importFromEtcd(String options) {
    return script.run(line(options));
  }

  private void assertSucceeds(Invocation ran) {
    ScriptedImport.assertEqual(ran, source, target);
    assertThat(directory.resolve("state")).doesNotExist();
  }

  private boolean killTargetLeader() throws IOException {
    List<String> endpoints = new ClusterDirectory(cluster.directory).endpoints(Service.KV);
    for (int i = 0; i < endpoints.size(); i++) {
      try (KvClient node = EtcdProcess.connect(List.of(endpoints.get(i)))) {
        var status = join(node.status());
        if (status.getLeader() == status.getHeader().getMemberId()) {
          cluster.kill("n" + (i + 1));
          return true;
        }
      }
    }
    return false;
  }

  private void writeUntilStopped() {
    while (isWriting.get()) {
      writeAtRandom();
      Await.pause(Duration.ofMillis(Soak.size(10, 0)));
    }
  }

  private void writeAtRandom() {
    ByteString key = randomBytes(1).concat(bytes("k"));
    switch (random.nextInt(5)) {
      case 0 -> put(source, key, randomBytes(random.nextInt(2000)), 0);
      case 1 -> join(source.delete(DeleteRangeRequest.newBuilder().setKey(key).build()));
      case 2 -> fill(source, "txn" + random.nextInt(50), 1 + random.nextInt(20));
      default -> {
        long lease = random.nextLong(1, Long.MAX_VALUE);
        grant(source, lease, 600);
        put(source, key, randomBytes(10), lease);
        if (random.nextInt(10) > 0) {
          revoke(source, lease);
        }
      }
    }
  }

  private ByteString randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }
}
