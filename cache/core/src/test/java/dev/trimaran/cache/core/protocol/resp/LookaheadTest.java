package dev.trimaran.cache.core.protocol.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lookahead collects keys and members from requests that have not been parsed yet. */
final class LookaheadTest {

  private static final String GET_A = "*2\r\n$3\r\nGET\r\n$1\r\na\r\n";
  private static final String SET_B = "*3\r\n$3\r\nSET\r\n$2\r\nbb\r\n$5\r\n*1\r\n$\r\n";
  private static final String GET_C = "*2\r\n$3\r\nGET\r\n$1\r\nc\r\n";

  private final Lookahead lookahead = new Lookahead();
  private final Input input = new Input();

  private int glance(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    input.add(bytes, 0, bytes.length);
    return lookahead.scan(input);
  }

  private List<String> keys() {
    return texts(lookahead.keys());
  }

  private List<String> members() {
    return texts(lookahead.members());
  }

  private static List<String> texts(Arguments arguments) {
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < arguments.count(); i++) {
      texts.add(arguments.text(i));
    }
    return texts;
  }

  private static String request(String... words) {
    StringBuilder all = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      all.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return all.toString();
  }

  @Test
  void collectsTheKeysOfCompleteRequests() {
    assertThat(glance(GET_A + SET_B + GET_C + "*2\r\n$3\r\nGET\r\n$1\r\n")).isEqualTo(3);
    assertThat(keys()).containsExactly("a", "bb", "c");
    assertThat(members()).isEmpty();
    assertThat(input.length()).isPositive();
  }

  @Test
  void collectsNoKeysWhenRequestsRepeatOneKey() {
    assertThat(glance(GET_A + GET_A + GET_C)).isEqualTo(32);
    assertThat(keys()).isEmpty();
  }

  @Test
  void collectsTheMembersOfRequestsForTheSameKey() {
    assertThat(glance(request("HSET", "h", "f", "1") + request("hget", "h", "g"))).isEqualTo(2);
    assertThat(keys()).containsExactly("h");
    assertThat(members()).containsExactly("f", "g");
    input.reset();
    assertThat(glance(request("ZADD", "z", "1", "m") + request("ZSCORE", "z", "n"))).isEqualTo(2);
    assertThat(members()).containsExactly("m", "n");
    input.reset();
    String longMember = "m".repeat(300);
    assertThat(glance(request("SADD", "s", longMember) + request("SADD", "s", "m"))).isEqualTo(2);
    assertThat(members()).containsExactly("m");
  }

  @Test
  void stopsAtAnInlineCommand() {
    assertThat(glance(GET_A + "PING\r\n" + GET_C)).isEqualTo(1);
    assertThat(keys()).containsExactly("a");
  }

  @Test
  void scansAtMostOneBatchOfRequests() {
    StringBuilder many = new StringBuilder();
    for (int i = 0; i < 100; i++) {
      many.append("*2\r\n$3\r\nGET\r\n$2\r\n").append(10 + i % 90).append("\r\n");
    }
    assertThat(glance(many.toString())).isEqualTo(32);
    assertThat(keys()).hasSize(32);
  }

  @Test
  void collectsNoKeysFromRequestsWithInvalidLengths() {
    for (String lie :
        List.of("*2\r\n$3\r\nGET\r\n$9999999999\r\n", "*\r\n", "*2\r\n$-1\r\n", "*999999\r\n")) {
      assertThat(glance(lie)).isEqualTo(1);
      assertThat(keys()).isEmpty();
      input.reset();
    }
  }

  /** Truncates valid requests and replaces bytes at random. */
  @Test
  @Tag("seeded")
  void staysWithinBoundsOnRandomlyCorruptedInput() {
    Seeds.forEach(
        1,
        seed -> {
          byte[] whole = (GET_A + SET_B + GET_C).getBytes(ISO_8859_1);
          Random random = new Random(seed);
          for (int round = 0; round < 20_000; round++) {
            byte[] bytes = whole.clone();
            for (int i = random.nextInt(4); i > 0; i--) {
              bytes[random.nextInt(bytes.length)] =
                  (byte) "*$\r\n0129-a".charAt(random.nextInt(10));
            }
            input.reset();
            input.add(bytes, 0, random.nextInt(bytes.length + 1));
            assertThat(lookahead.scan(input)).isPositive();
            for (Arguments seen : List.of(lookahead.keys(), lookahead.members())) {
              for (int i = 0; i < seen.count(); i++) {
                assertThat(seen.offset(i) + seen.length(i)).isLessThanOrEqualTo(input.end() - 2);
              }
            }
          }
        });
  }
}
