package dev.trimaran.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cli.output.Console;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.operations.demo.DemoOrders;
import dev.trimaran.testsupport.Await;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoTest {

  @Test
  void closingTheReadModelClosesItsDatabase(@TempDir Path directory) {
    var log = new MemoryEventLog();
    new DemoOrders(log).write(0);
    try (var _ = new DemoReadModel(log, directory)) {
      Await.until("the database is open", () -> Files.exists(directory.resolve("orders.db-wal")));
    } finally {
      System.clearProperty("org.sqlite.tmpdir");
    }
    assertThat(directory.resolve("orders.db-wal")).doesNotExist();
  }

  @Test
  void aFailedStartIsRetriedAndLeavesNoDirectory() {
    List<Path> directories = new ArrayList<>();
    var nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    var demo =
        new DemoCommand(
            new Console(InputStream.nullInputStream(), nowhere, nowhere, false),
            (_, _) -> 0,
            (directory, _) -> {
              directories.add(directory);
              throw TrimaranException.failed("NODE_EXITED", "n1 stopped", "");
            });
    assertThatThrownBy(demo::call).hasMessageStartingWith("the demo cannot start: n1 stopped");
    assertThat(directories).hasSize(3);
    assertThat(directories.getFirst()).doesNotExist();
  }
}
