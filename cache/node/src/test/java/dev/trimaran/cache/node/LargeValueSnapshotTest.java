package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standalone node writes large values to its snapshot in slices, and reads them again. */
@Tag("slow")
final class LargeValueSnapshotTest {

  private static final String PAD = "x".repeat(4000);

  /** Returns the last-seen time of the first consumer in the first group. */
  private static final String SEEN_TIME =
      "EVAL \"return(function(s)return(s[#s][1][#s[#s][1]][1][4])end)"
          + "(redis.call('XINFO','STREAM','s','FULL'))\" 0";

  @TempDir Path directory;

  /** Starts a node, sends requests, and returns the digest of its data. */
  private String digestAfter(List<String> requests) throws IOException {
    return replyAfter(requests, "DEBUG DIGEST");
  }

  private String replyAfter(List<String> requests, String question) throws IOException {
    Durability durability =
        new Durability(false, SyncPolicy.ALWAYS, List.of(new SavePoint(3600, 1)));
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache node = RunningCache.start(disk, durability);
        PlainClient client = new PlainClient(node.address())) {
      for (String request : requests) {
        String reply = client.ask(request);
        assertThat(reply).doesNotStartWith("-");
        if (reply.startsWith("$") && !reply.equals("$-1")) {
          client.bulk(reply);
        }
      }
      return client.ask(question);
    }
  }

  @Test
  void everyTypeSurvivesARestart() throws IOException {
    List<String> requests = new ArrayList<>();
    for (int i = 1; i <= 40; i++) {
      requests.add("RPUSH l " + i + PAD);
      requests.add("SADD set " + i + PAD);
      requests.add("ZADD z 0." + i + " " + i + PAD);
      requests.add("HSET h " + i + " " + PAD);
      requests.add("XADD s " + i + "-1 f " + PAD);
    }
    requests.addAll(
        List.of(
            "SETRANGE string 700000 end",
            "SETRANGE string 65530 boundary",
            "EXPIRE z 9000",
            "XGROUP CREATE s g 0",
            "XGROUP CREATECONSUMER s g c",
            "XDEL s 40-1",
            "SAVE"));
    String digest = digestAfter(requests);
    assertThat(digest).matches("\\+[0-9a-f]{40}").doesNotContain("00000000");
    assertThat(digestAfter(List.of())).isEqualTo(digest);
  }

  @Test
  void aConsumerKeepsTheTimeAtWhichItWasLastSeen() throws IOException {
    List<String> requests = new ArrayList<>();
    for (int i = 1; i <= 40; i++) {
      requests.add("XADD s " + i + "-1 f " + PAD);
    }
    requests.add("XGROUP CREATE s g 0");
    requests.add("EVAL \"redis.call('XREADGROUP','GROUP','g','c','STREAMS','s','>')\" 0");
    requests.add("SAVE");
    String seen = replyAfter(requests, SEEN_TIME);
    assertThat(seen).matches(":[0-9]{13}");
    assertThat(replyAfter(List.of("SAVE"), SEEN_TIME)).isEqualTo(seen);
    assertThat(replyAfter(List.of(), SEEN_TIME)).isEqualTo(seen);
  }
}
