package dev.trimaran.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunningRolesTest {

  @TempDir Path directory;

  private ServerConfig config(String... more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "--name=n1",
                "--data-dir=" + directory.resolve("n1"),
                "--listen-client=127.0.0.1:0",
                "--listen-peer=127.0.0.1:0",
                "--cache-listen=127.0.0.1:0"));
    words.addAll(List.of(more));
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
  }

  /** As where the disk with the data is not mounted. */
  @Test
  @Tag("slow")
  void anExistingClusterNeedsTheDataOfItsStoresWhateverACacheHasLeft() throws IOException {
    ServerConfig existing = config("--roles=kv,cache", "--initial-cluster-state=existing");
    assertThatThrownBy(() -> RunningRoles.start(existing).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("is empty, but --initial-cluster-state is existing");
    assertThat(directory.resolve("n1")).doesNotExist();

    RunningRoles.start(config("--roles=cache")).close();
    assertThat(Files.list(directory.resolve("n1"))).isNotEmpty();
    assertThatThrownBy(() -> RunningRoles.start(existing).close())
        .hasMessageContaining("is empty, but --initial-cluster-state is existing");

    try (RunningRoles first = RunningRoles.start(config("--roles=kv,cache"))) {
      first.ready().orTimeout(20, TimeUnit.SECONDS).join();
    }
    RunningRoles.start(existing).close();
  }

  @Test
  @Tag("slow")
  void aNodeThatStopsBeforeItServesIsNeverReady() throws IOException {
    ServerConfig alone = config("--initial-cluster=n1=127.0.0.1:1,n2=127.0.0.1:2");
    CompletableFuture<Void> ready;
    try (RunningRoles one = RunningRoles.start(alone)) {
      ready = one.ready();
    }
    assertThat(ready)
        .failsWithin(Duration.ofSeconds(20))
        .withThrowableThat()
        .withMessageContaining("stopped before it was ready");
  }
}
