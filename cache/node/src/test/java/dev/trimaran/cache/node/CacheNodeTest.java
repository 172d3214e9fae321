package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.LogGrowth;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.SystemClock;
import dev.trimaran.io.SystemRandomness;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java API of a standalone node. */
final class CacheNodeTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void closeWritesAFinalSnapshotButAbortDoesNot(boolean aborts, @TempDir Path directory)
      throws IOException {
    Durability snapshots = new Durability(false, SyncPolicy.NO, SavePoint.DEFAULT);
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(disk, snapshots);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("SET k v")).isEqualTo("+OK");
      assertThat(cache.node().isSaving()).isFalse();
      if (aborts) {
        cache.node().abort();
        assertThat(cache.node().stopped()).isCompleted();
      }
    }
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(disk, snapshots);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("EXISTS k")).isEqualTo(aborts ? ":0" : ":1");
    }
  }

  @Test
  @Tag("slow")
  void metricsCountKeys() throws IOException {
    var outside = new CacheNode.Outside(new SystemClock(), new SystemRandomness(), null);
    try (CacheNode node = CacheNode.start(CacheSettings.ofStrings().withPort(0).config(), outside);
        PlainClient client = new PlainClient(node.addresses().getFirst())) {
      assertThat(client.ask("MSET a 1 b 2")).isEqualTo("+OK");
      Await.asserted(
          () -> assertThat(node.metrics().databases()).anyMatch(each -> each.keys() == 2));
    }
  }

  @Test
  void aLogIsCompactedOnlyAboveTheMinimumSize() {
    LogGrowth growth = new LogGrowth(100, 1000);
    assertThat(growth.isPassed(0, growth.minBytes())).isFalse();
    assertThat(growth.isPassed(0, growth.minBytes() + 1)).isTrue();
  }
}
