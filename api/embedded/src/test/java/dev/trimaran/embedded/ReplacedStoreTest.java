package dev.trimaran.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.MapWatch;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReplacedStoreTest {
  private final String address = "127.0.0.1:" + FreePorts.pickBase();

  private EmbeddedMember startWith(Path directory, String value) {
    var member =
        EmbeddedMember.builder()
            .members(address)
            .directory(directory)
            .client(client -> client.timeout(Await.TIMEOUT))
            .start();
    if (!value.isEmpty()) {
      member.client().map("limits", String.class, String.class).put("key", value);
    }
    return member;
  }

  @Test
  void aWatchWaitsForItsStoreAndDetectsAReplacementWithTheSameIdAndRevision(
      @TempDir Path first, @TempDir Path second) throws InterruptedException {
    startWith(second, "second").close();
    try (Trimaran client =
        Trimaran.builder().etcd(address).timeout(Duration.ofSeconds(2)).build()) {
      List<String> seen = new CopyOnWriteArrayList<>();
      MapWatch watch =
          client
              .map("limits", String.class, String.class)
              .watch(change -> seen.add(change.value().orElse("")));
      assertThat(watch.awaitReady(Duration.ZERO)).isFalse();
      try (var _ = startWith(first, "first")) {
        Await.until("the first entry arrives", () -> seen.contains("first"));
      }
      try (var _ = startWith(second, "")) {
        Await.until("the second entry arrives", () -> seen.contains("second"));
        assertThat(client.health().problems())
            .anyMatch(problem -> problem.contains("fencing tokens"));
      }
    }
  }
}
