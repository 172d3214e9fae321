package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.join;
import static dev.trimaran.server.InProcessCluster.single;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunningRolesTest {

  @TempDir Path directory;

  private ServerConfig config(String... more) {
    return single(directory.resolve("n1"), more);
  }

  /** This happens when the data volume is not mounted. */
  @Test
  @Tag("slow")
  void clusterStateExistingRequiresStoreDataAndIgnoresCacheFiles() throws IOException {
    ServerConfig existing = config("--roles=kv,cache", "--initial-cluster-state=existing");
    assertThatThrownBy(() -> InProcessCluster.launch(existing).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("is empty, but --initial-cluster-state is existing");
    assertThat(directory.resolve("n1")).doesNotExist();

    InProcessCluster.launch(config("--roles=cache")).close();
    assertThat(Files.list(directory.resolve("n1"))).isNotEmpty();
    assertThatThrownBy(() -> InProcessCluster.launch(existing).close())
        .hasMessageContaining("is empty, but --initial-cluster-state is existing");

    try (RunningRoles first = InProcessCluster.launch(config("--roles=kv,cache"))) {
      join(first.ready());
    }
    InProcessCluster.launch(existing).close();
  }

  @Test
  @Tag("slow")
  void aNodeThatStopsBeforeItServesIsNeverReady() throws IOException {
    ServerConfig alone = new InProcessCluster(directory, 2).config(1);
    CompletableFuture<Void> ready;
    try (RunningRoles one = InProcessCluster.launch(alone)) {
      ready = one.ready();
    }
    assertThat(ready)
        .failsWithin(Duration.ofSeconds(20))
        .withThrowableThat()
        .withMessageContaining("stopped before it was ready");
  }
}
