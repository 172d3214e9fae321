package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that stops answers the requests that it has received, within a limited time. */
final class GracefulStopTest {

  private final Scenario story = new Scenario(1);
  private final String stopping = story.other("k");
  private final SimulatedClient client = story.at(stopping);

  @Test
  void forwardedWritesGetTheirReplies() {
    story.ask(client, "SET k 0");
    story.pause(story.copy("k"));
    List<String> first = story.begin(client, "INCR k");
    List<String> second = story.begin(client, "INCR k");
    story.cluster.cache(stopping).stop();
    story.run(700);
    assertThat(first).isEmpty();
    story.resume(story.copy("k"));
    story.run(500);
    assertThat(first).containsExactly("1");
    assertThat(second).containsExactly("2");
    assertThat(story.cluster.running).doesNotContainKey(stopping);
  }

  @Test
  void aBlockingPopDoesNotDelayShutdown() {
    List<String> reply = story.begin(client, "BLPOP queue 0");
    story.cluster.cache(stopping).stop();
    story.run(500);
    assertThat(reply).containsExactly(SimulatedClient.CLOSED);
    assertThat(story.cluster.running).doesNotContainKey(stopping);
  }

  @Test
  void aPausedRequestDelaysShutdownOnlyUntilATimeout() {
    story.ask(client, "CLIENT PAUSE 100000");
    List<String> reply = story.begin(client, "SET k v");
    story.cluster.cache(stopping).stop();
    story.run(8000);
    assertThat(reply).containsExactly(SimulatedClient.CLOSED);
    assertThat(story.cluster.running).doesNotContainKey(stopping);
  }
}
