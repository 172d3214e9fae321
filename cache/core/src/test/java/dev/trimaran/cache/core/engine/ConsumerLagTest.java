package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the lag of groups and the idle time of consumers against replies recorded from Redis
 * 8.8.0. The differential test omits these values, because Redis 7.0 reports them incorrectly.
 */
final class ConsumerLagTest {

  private final EngineHarness cache = new EngineHarness();
  private final EngineHarness.User user = cache.user();

  private String group() {
    return user.run("XINFO GROUPS s")
        .replaceAll(".* consumers (\\S+) .* entries-read (\\S+) \\S+ lag (\\S+)", "$1 $2 $3");
  }

  @Test
  void groupLagMatchesRepliesRecordedFromRedis8() throws IOException {
    List<String> lines;
    try (InputStream in = getClass().getResourceAsStream("/redis-8.8.0-groups.txt")) {
      lines = new String(requireNonNull(in).readAllBytes(), UTF_8).lines().toList();
    }
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).startsWith("#")) {
        String[] parts = lines.get(i).split(" => ", 2);
        user.run(parts[0]);
        if (parts.length == 2) {
          assertThat(group()).as("line " + (i + 1)).isEqualTo(parts[1]);
        }
      }
    }
  }

  @Test
  void entriesReadIsCorrectedWhenTheGroupReadsTheLastEntry() {
    List.of(1, 2, 3).forEach(id -> user.run("XADD s " + id + " f v"));
    user.run("XGROUP CREATE s g 2 ENTRIESREAD 0");
    assertThat(group()).isEqualTo(":0 :0 :3");

    user.run("XREADGROUP GROUP g c STREAMS s >");
    assertThat(group()).isEqualTo(":1 :3 :0");
  }

  @Test
  void idleCountsFromTheLastAttemptAndInactiveFromTheLastSuccess() {
    user.run("XGROUP CREATE s g 0 MKSTREAM");
    user.run("XREADGROUP GROUP g c STREAMS s >");
    cache.pass(10);
    assertThat(user.run("XINFO CONSUMERS s g")).endsWith("idle :10 $8 inactive :-1");

    user.run("XADD s 1 f v");
    user.run("XREADGROUP GROUP g c STREAMS s >");
    long inactive = 0;
    for (String attempt :
        List.of(
            "XREADGROUP GROUP g c STREAMS s >",
            "XREADGROUP GROUP g c STREAMS s 0",
            "XCLAIM s g c 99999 1-0",
            "XAUTOCLAIM s g c 99999 0")) {
      cache.pass(100);
      inactive += 100;
      user.run(attempt);
      assertThat(user.run("XINFO CONSUMERS s g")).endsWith("idle :0 $8 inactive :" + inactive);
    }
    for (String claim : List.of("XCLAIM s g c 0 1-0", "XAUTOCLAIM s g c 0 0")) {
      cache.pass(100);
      user.run(claim);
      assertThat(user.run("XINFO STREAM s FULL")).contains("active-time :" + cache.nowMs);
    }
  }

  @Test
  void aBlockedConsumerIsCreatedAndJournaledOnce() {
    user.run("XGROUP CREATE s g 0 MKSTREAM");
    cache.journalled.clear();
    EngineHarness.User worker = cache.user();

    worker.run("XREADGROUP GROUP g c BLOCK 0 STREAMS s >");
    assertThat(user.run("XINFO CONSUMERS s g")).contains("name $1 c");
    user.run("XADD s 1 f v");

    assertThat(worker.heard()).contains("1-0");
    assertThat(cache.journalled).containsOnlyOnce("XGROUP CREATECONSUMER s g c");
  }
}
