package dev.trimaran.cache.node.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.RunningCache;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replies to recorded client requests must match the replies of Redis byte for byte. */
final class TranscriptTest {

  @Test
  void theCacheAnswersClientsAsRedisDoes() throws IOException {
    List<String> differences = new ArrayList<>();
    int requests = 0;
    try (RunningCache node = RunningCache.startLikeRedis()) {
      for (Transcript transcript : Transcript.all()) {
        differences.addAll(transcript.replay(node.address(), true));
        requests += transcript.requests();
      }
    }
    assertThat(differences).isEmpty();
    assertThat(requests).isGreaterThan(100);
  }
}
