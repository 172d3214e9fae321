package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Command lines that {@code backup} and {@code restore} reject. */
class BackupOptionsTest {

  private static final String ENDPOINTS = " --endpoints 127.0.0.1:1 --events-endpoints 127.0.0.1:1";

  @TempDir private Path directory = Path.of("");

  private void assertFails(String line, int exit, String message) {
    Invocation.of(line.replace("@", directory + "/")).assertFails(exit, message);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void contradictoryOrIncompleteOptionsAreRejected() {
    assertFails("backup", 2, "either --to or --verify");
    assertFails("backup --to @b --verify @b", 2, "either --to or --verify");
    assertFails("backup --to @b --no-store --no-events", 2, "nothing to back up");
    assertFails("backup --to @b --cache-user ann" + ENDPOINTS, 2, "without --cache");
    assertFails("backup --to @b --keys-to @b/keys" + ENDPOINTS, 2, "outside the backup");
    assertFails("backup --to @b --keys-to @keys --no-keys" + ENDPOINTS, 2, "contradicts");
    assertFails("backup --verify=~ann/b", 2, "write an absolute path");
  }

  @Test
  void aMissingBackupIsReported() {
    assertFails("backup --verify @b", 4, "does not exist");
    assertFails("restore @b --dir @cluster", 4, "does not exist");
  }

  @Test
  void aServerWithoutDiscoveryNeedsTheAddressOfEachSystem() throws IOException {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", FreePorts.pick()), 0);
    server.start();
    try {
      String old = "127.0.0.1:" + server.getAddress().getPort();
      assertFails("backup --to @b --endpoints " + old, 2, "--events-endpoints, or --no-events");
      assertFails("backup --to @b --events-endpoints " + old, 2, "--endpoints, or --no-store");
      assertFails(
          "backup --to @b --cache" + ENDPOINTS.replace("127.0.0.1:1", old),
          2,
          "add --cache-endpoint");
    } finally {
      server.stop(0);
    }
  }
}
