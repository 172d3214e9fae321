package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A standalone cache starts on a disk that has no room for its new log. */
@Tag("slow")
final class FullDiskRestartTest {

  private static final Durability LOG = new Durability(true, SyncPolicy.ALWAYS, List.of());

  @TempDir Path directory;
  private final AtomicBoolean isFull = new AtomicBoolean(true);

  private Disk withoutNewFiles(Disk disk) {
    return (Disk)
        Proxy.newProxyInstance(
            Disk.class.getClassLoader(),
            new Class<?>[] {Disk.class},
            (proxy, method, arguments) -> {
              if (isFull.get()
                  && method.getName().equals("open")
                  && !disk.exists((String) arguments[0])) {
                throw new DiskFullException((String) arguments[0]);
              }
              return method.invoke(disk, arguments);
            });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void servesReadsAndResumesWritesWhenSpaceIsFreed(boolean imports) throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache")) {
      try (RunningCache cache = RunningCache.start(disk, Durability.NONE);
          PlainClient client = new PlainClient(cache.address())) {
        client.ask("SET old kept");
        assertThat(client.ask("SAVE")).isEqualTo("+OK");
      }
      if (imports) {
        Files.move(
            directory.resolve("cache-0000000000000001.snapshot"), directory.resolve("dump.rdb"));
      }
      try (RunningCache cache = RunningCache.start(withoutNewFiles(disk), LOG);
          PlainClient client = new PlainClient(cache.address())) {
        Await.until("the problem is reported", () -> cache.node().diskProblem().contains("full"));
        assertThat(client.text("GET old")).isEqualTo("kept");
        assertThat(client.ask("SET new x")).startsWith("-MISCONF");
        isFull.set(false);
        Await.until("writes resume", () -> client.ask("SET new x").equals("+OK"));
      }
      try (RunningCache cache = RunningCache.start(disk, LOG);
          PlainClient client = new PlainClient(cache.address())) {
        assertThat(client.ask("EXISTS old new")).isEqualTo(":2");
      }
    }
  }
}
