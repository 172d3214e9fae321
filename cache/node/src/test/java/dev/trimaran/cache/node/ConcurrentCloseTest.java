package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is removed from its cluster closes itself while its server is also closing it. */
@SuppressWarnings("try") // The test closes the cache explicitly.
class ConcurrentCloseTest {

  @Test
  void aSecondCloseNeitherStartsASnapshotNorHangs(@TempDir Path directory) throws Exception {
    Durability logged = new Durability(true, SyncPolicy.ALWAYS, List.of());
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, logged);
        PlainClient client = new PlainClient(cache.address());
        var threads = Executors.newFixedThreadPool(2)) {
      assertThat(client.ask("INCR counter")).isEqualTo(":1");
      var together = new CyclicBarrier(2);
      Callable<Boolean> close =
          () -> {
            together.await();
            cache.close();
            return true;
          };
      for (var closed : threads.invokeAll(List.of(close, close))) {
        assertThat(closed.get()).isTrue();
      }
    }
    try (var files = Files.list(directory)) {
      assertThat(
              files
                  .map(file -> file.getFileName().toString())
                  .filter(name -> name.startsWith("cache-")))
          .containsExactly("cache-0000000000000001.log");
    }
  }
}
