package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.simulation.windows.WindowsFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cache's files on a file system with the rules of Windows. */
@Tag("slow")
class CacheOnWindowsTest {

  @Test
  void logsSnapshotsAndSettingsSurviveRestarts(@TempDir Path directory) throws IOException {
    WindowsFileSystem windows = new WindowsFileSystem();
    Durability logged = new Durability(true, SyncPolicy.ALWAYS, List.of());
    for (int start = 0; start < 3; start++) {
      try (FileDisk disk = FileDisk.open(windows.view(directory), "test-cache");
          RunningCache cache = RunningCache.start(disk, logged);
          PlainClient client = new PlainClient(cache.address())) {
        assertThat(client.ask("INCR counter")).isEqualTo(":" + (2 * start + 1));
        assertThat(client.ask("SAVE")).isEqualTo("+OK");
        assertThat(client.ask("CONFIG REWRITE")).isEqualTo("+OK");
        assertThat(client.ask("INCR counter")).isEqualTo(":" + (2 * start + 2));
      }
      assertThat(windows.openFiles()).isEmpty();
    }
  }
}
