package dev.trimaran.cache.core.engine;

import static dev.trimaran.cache.core.engine.CacheEngine.UNKNOWN_TIME;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.resp.Input;
import dev.trimaran.cache.core.protocol.resp.RequestBatch;
import dev.trimaran.cache.core.protocol.resp.RequestLimits;
import dev.trimaran.cache.core.protocol.resp.RequestParser;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shortcuts for pipelined requests change no result. */
final class PipelineTest {

  private static final List<String> COMMANDS =
      List.of(
          "GET K",
          "GET K",
          "SET K V",
          "SET K V",
          "SET K V PX 2",
          "APPEND K V",
          "DEL K",
          "RENAME K K",
          "MGET K K K",
          "MSET K V K V",
          "HSET K f V",
          "HGET K f",
          "MOVE K 1",
          "SWAPDB 0 1",
          "FLUSHDB");

  private final EngineHarness harness = new EngineHarness();

  @Test
  @Tag("seeded")
  void prefetchedRequestsGetTheSameRepliesAsSingleOnes() {
    Seeds.forEach(
        3,
        seed -> {
          var random = new Random(seed);
          var pipelined = new EngineHarness();
          var single = new EngineHarness();
          EngineHarness.User one = pipelined.user();
          EngineHarness.User other = single.user();
          for (int round = 0; round < 200; round++) {
            List<String> lines = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
              lines.add(randomRequest(random));
            }
            assertThat(runAsBatch(pipelined, one, lines))
                .isEqualTo(lines.stream().map(other::run).toList());
            pipelined.nowMs++;
            single.nowMs++;
          }
        });
  }

  private static String randomRequest(Random random) {
    List<String> words = new ArrayList<>();
    for (String word : COMMANDS.get(random.nextInt(COMMANDS.size())).split(" ", -1)) {
      words.add(
          switch (word) {
            case "K" -> "key" + random.nextInt(4);
            case "V" -> Character.toString('a' + random.nextInt(26)).repeat(1 + random.nextInt(40));
            default -> word;
          });
    }
    return String.join(" ", words);
  }

  private static List<String> runAsBatch(
      EngineHarness harness, EngineHarness.User user, List<String> lines) {
    var text = new StringBuilder();
    for (String line : lines) {
      String[] words = line.split(" ", -1);
      text.append('*').append(words.length).append("\r\n");
      for (String word : words) {
        text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
      }
    }
    var input = new Input();
    input.add(text.toString().getBytes(US_ASCII), 0, text.length());
    var parser = new RequestParser(RequestLimits.DEFAULT);
    var batch = new RequestBatch();
    batch.fill(parser, input);
    harness.engine.prefetch(user.client, batch.keys(), batch.members());
    List<String> replies = new ArrayList<>();
    for (Arguments next = batch.next(parser, input);
        next != null;
        next = batch.next(parser, input)) {
      harness.engine.request(user.client, next, user.reply(), harness.nowMs);
      replies.add(user.heard());
    }
    return replies;
  }

  @Test
  void aCommandThatFollowsAnotherReadsTheClockOnce() {
    EngineHarness.User user = harness.user();
    harness.tickNanos = 1_000;
    user.run("GET a");
    long ended = harness.engine.timeFrom(UNKNOWN_TIME);
    assertThat(ended).isEqualTo(2_000);

    harness.engine.timeFrom(ended);
    user.run("GET a");

    assertThat(harness.nanos).isEqualTo(3_000);
    assertThat(user.run("INFO commandstats")).contains("cmdstat_get:calls=2,usec=2,");
  }

  @Test
  void aRejectedRequestLeavesNoStartTimeForALaterCommand() {
    EngineHarness.User user = harness.user();
    harness.engine.timeFrom(0);
    user.run("NO-SUCH-COMMAND");
    assertThat(harness.engine.timeFrom(UNKNOWN_TIME)).isEqualTo(UNKNOWN_TIME);

    harness.nanos = 60_000_000_000L;
    user.run("GET a");

    assertThat(user.run("SLOWLOG LEN")).isEqualTo(":0");
  }
}
