package dev.trimaran.cache.core.protocol.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class RequestBatchTest {

  private static final String GET_A = request("GET", "a");
  private static final String SET_B = request("SET", "bb", "*1\r\n$");
  private static final String GET_C = request("GET", "c");

  private final RequestBatch batch = new RequestBatch();
  private final RequestParser parser = new RequestParser(RequestLimits.DEFAULT);
  private final Input input = new Input();

  private void fill(String text) {
    input.reset();
    input.add(text.getBytes(ISO_8859_1), 0, text.length());
    batch.fill(parser, input);
  }

  private List<List<String>> drain() {
    List<List<String>> all = new ArrayList<>();
    for (var next = batch.next(parser, input); next != null; next = batch.next(parser, input)) {
      all.add(texts(next));
    }
    return all;
  }

  private static List<String> texts(Arguments arguments) {
    return IntStream.range(0, arguments.count()).mapToObj(arguments::text).toList();
  }

  private static String request(String... words) {
    StringBuilder all = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      all.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return all.toString();
  }

  @Test
  void collectsTheKeysOfCompleteRequestsAndLeavesTheRest() {
    String incomplete = "*2\r\n$3\r\nGET\r\n$1\r\n";
    fill(GET_A + SET_B + request("PING") + GET_C + incomplete);

    assertThat(texts(batch.keys())).containsExactly("a", "bb", "c");
    assertThat(texts(batch.members())).isEmpty();
    assertThat(drain()).hasSize(4);
    assertThat(input.length()).isEqualTo(incomplete.length());
  }

  @Test
  void collectsTheMembersOfRequestsForTheSameKey() {
    fill(request("HSET", "h", "f", "1") + request("hget", "h", "g"));
    assertThat(texts(batch.keys())).containsExactly("h");
    assertThat(texts(batch.members())).containsExactly("f", "g");

    fill(request("ZADD", "z", "1", "m") + request("ZSCORE", "z", "n"));
    assertThat(texts(batch.members())).containsExactly("m", "n");

    fill(request("SADD", "s", "m".repeat(300)) + request("SADD", "s", "m"));
    assertThat(texts(batch.members())).containsExactly("m");

    fill(request("LPUSH", "l", "a") + request("LPUSH", "l", "b"));
    assertThat(texts(batch.members())).isEmpty();
  }

  @Test
  void endsAtAnInlineCommandOrAtItsMaximumSize() {
    fill(GET_A + "PING\r\n" + GET_C);
    assertThat(drain()).containsExactly(List.of("GET", "a"));

    fill(GET_A.repeat(100));
    assertThat(drain()).hasSize(RequestBatch.MAX_REQUESTS);
  }

  @Test
  void dropsTheRestOnceTheInputHasMoved() {
    fill(GET_A + SET_B + GET_C);
    assertThat(batch.next(parser, input)).isNotNull();

    input.moveTo(input.array());

    assertThat(batch.next(parser, input)).isNull();
    assertThat(input.length()).isEqualTo((SET_B + GET_C).length());
  }

  @Test
  void dropsTheRestOnceTheClientMustAuthenticateAgain() {
    fill(request("RESET") + GET_A);
    assertThat(batch.next(parser, input)).isNotNull();

    parser.unauthenticated(true);

    assertThat(batch.next(parser, input)).isNull();
  }

  @Test
  @Tag("seeded")
  void agreesWithTheParserOnRandomlyCorruptedInput() {
    Seeds.forEach(
        1,
        seed -> {
          byte[] whole = (GET_A + SET_B + request("GET", "") + GET_C).getBytes(ISO_8859_1);
          Random random = new Random(seed);
          Input copy = new Input();
          int compared = 0;
          for (int round = 0; round < 5_000; round++) {
            byte[] bytes = whole.clone();
            for (int i = random.nextInt(4); i > 0; i--) {
              bytes[random.nextInt(bytes.length)] =
                  (byte) "*$\r\n0129-a".charAt(random.nextInt(10));
            }
            int length = random.nextInt(bytes.length + 1);
            copy.reset();
            copy.add(bytes, 0, length);
            fill(new String(bytes, 0, length, ISO_8859_1));
            var oracle = new RequestParser(new RequestLimits(1 << 20, 1024, 1024, 1024, 1 << 20));
            oracle.unauthenticated(true); // Such a parser uses none of the shortcuts.

            for (List<String> request : drain()) {
              assertThat(oracle.next(copy)).isEqualTo(RequestParser.Outcome.REQUEST);
              assertThat(request).isEqualTo(texts(oracle.arguments()));
              compared++;
            }
            assertThat(input.length()).isEqualTo(copy.length());
          }
          assertThat(compared).isGreaterThan(1_000);
        });
  }
}
