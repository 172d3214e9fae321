package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.cluster.RunningCluster;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code WAITAOF} on nodes that never sync their logs unless they are asked to. */
final class WaitForLogTest {

  private static final Durability UNSYNCED_LOG = new Durability(true, SyncPolicy.NO, List.of());

  @TempDir Path directory;

  private final BlockingQueue<Runnable> heldSyncs = new LinkedBlockingQueue<>();
  private volatile boolean holdsSyncs;

  /** Wraps a disk or a file, so that syncs go to {@link #heldSyncs}. */
  private <T> T intercepted(Class<T> type, T target) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (holdsSyncs && target instanceof DiskFile file && method.getName().equals("sync")) {
            heldSyncs.add(() -> file.sync((Completion) arguments[0]));
            return null;
          }
          Object result = method.invoke(target, arguments);
          return result instanceof DiskFile file ? intercepted(DiskFile.class, file) : result;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static String counts(PlainClient client) throws IOException {
    assertThat(client.line()).isEqualTo("*2");
    return client.line() + client.line();
  }

  private static String counts(PlainClient client, String request) throws IOException {
    client.send(request);
    return counts(client);
  }

  @Test
  @Tag("slow")
  void theReplyWaitsForASyncThatBeganAfterTheWrite() throws Exception {
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(intercepted(Disk.class, disk), UNSYNCED_LOG);
        PlainClient client = new PlainClient(cache.address());
        PlainClient late = new PlainClient(cache.address())) {
      assertThat(counts(client, "WAITAOF 1 0 0")).isEqualTo(":1:0");
      holdsSyncs = true;
      assertThat(client.ask("SET a 1")).isEqualTo("+OK");
      assertThat(counts(client, "WAITAOF 1 0 20")).isEqualTo(":0:0");
      client.send("WAITAOF 1 0 0", "PING");
      Runnable first = heldSyncs.take();
      assertThat(counts(late, "WAITAOF 1 0 20")).isEqualTo(":0:0");
      assertThat(late.ask("SET b 1")).isEqualTo("+OK");
      first.run();
      assertThat(counts(client)).isEqualTo(":1:0");
      assertThat(client.line()).isEqualTo("+PONG");

      assertThat(counts(late, "WAITAOF 1 0 20")).isEqualTo(":0:0");
      Runnable second = heldSyncs.take();
      holdsSyncs = false;
      second.run();
      assertThat(counts(late, "WAITAOF 1 0 0")).isEqualTo(":1:0");
    }
  }

  @Test
  void aTransactionDoesNotWait() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(disk, UNSYNCED_LOG);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("MULTI")).isEqualTo("+OK");
      assertThat(client.ask("WAITAOF 1 0 0")).isEqualTo("+QUEUED");
      assertThat(client.ask("EXEC")).isEqualTo("*1");
      assertThat(counts(client)).isEqualTo(":0:0");
    }
  }

  @Test
  void aNodeWithoutALogRejectsTheWait() throws IOException {
    try (RunningCache cache = RunningCache.start();
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("WAITAOF 1 0 0")).contains("appendonly is disabled");
      assertThat(counts(client, "WAITAOF 0 0 0")).isEqualTo(":0:0");
    }
  }

  @Test
  @Tag("slow")
  void aClusterWaitsForEveryPrimaryThatTheClientWroteTo() throws IOException {
    try (RunningCluster cluster = new RunningCluster(256, directory, UNSYNCED_LOG).start(1, 2, 3);
        PlainClient client = new PlainClient(cluster.plain(2));
        PlainClient sharded = new PlainClient(cluster.clusterPort(2))) {
      assertThat(counts(client, "WAITAOF 1 0 0")).isEqualTo(":1:0");
      for (int i = 0; i < 20; i++) {
        assertThat(client.ask("SET key" + i + " 1")).isEqualTo("+OK");
        assertThat(counts(client, "WAITAOF 1 0 0")).isEqualTo(":1:0");
      }
      assertThat(client.ask("WAITAOF 1 1 0")).startsWith("-ERR WAITAOF cannot wait for replicas");
      assertThat(client.ask("WAITAOF 2 0 0")).startsWith("-ERR value is out of range");
      assertThat(counts(sharded, "WAITAOF 1 0 0")).isEqualTo(":1:0");
      assertThat(sharded.text("CLUSTER MYSHARDID")).isEqualTo(sharded.text("CLUSTER MYID"));
    }
  }
}
