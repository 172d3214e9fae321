package dev.trimaran.admin.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTest {

  private static @Nullable Object read(String text) throws IOException {
    return JsonReader.read(text.getBytes(UTF_8));
  }

  @Test
  void parsesEveryKindOfValue() throws IOException {
    Map<String, @Nullable Object> expected = new LinkedHashMap<>();
    expected.put("text", "é \"\\/\b\f\n\r\t😀 é");
    expected.put(
        "numbers",
        List.of(0L, -7L, new BigDecimal("1.5e3"), new BigDecimal("18446744073709551615")));
    expected.put("words", java.util.Arrays.asList(true, false, null));
    expected.put("empty", List.of(Map.of(), List.of(), ""));
    assertThat(
            read(
                """
                 {"text": "é \\"\\\\\\/\\b\\f\\n\\r\\t\\ud83d\\uDE00 \\u00e9",
                  "numbers": [0, -7, 1.5e3, 18446744073709551615],
                  "words" : [true,false , null], "empty":[{}, [ ], ""]}
                """))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "{",
        "{}}",
        "{\"a\"}",
        "{\"a\":}",
        "{\"a\":1,}",
        "{a:1}",
        "{'a':1}",
        "[1,]",
        "[1 2]",
        "[",
        "\"a",
        "\"a\nb\"",
        "\"\\x\"",
        "\"\\u12g4\"",
        "\"\\",
        "\"\\n",
        "01",
        "1.",
        ".5",
        "+1",
        "-",
        "1e",
        "tru",
        "nul",
        "True",
        "NaN",
        "<html>",
      })
  void rejectsInvalidJson(String text) {
    assertThatThrownBy(() -> read(text)).isInstanceOf(IOException.class);
  }

  @Test
  void nestingHasALimit() {
    assertThatThrownBy(() -> read("[".repeat(100_000))).isInstanceOf(IOException.class);
  }

  @Test
  @Tag("seeded")
  void randomTreesSurviveARoundTrip() {
    Seeds.forEach(
        1,
        seed -> {
          Random random = new Random(seed);
          for (int i = 0; i < 2000; i++) {
            Object tree = tree(random, 4);
            assertThat(read(Json.write(tree))).as(Json.write(tree)).isEqualTo(tree);
          }
        });
  }

  private static Object tree(Random random, int depth) {
    int kind = random.nextInt(depth > 0 ? 5 : 3);
    return switch (kind) {
      case 0 -> random.nextLong() >> random.nextInt(5, 64);
      case 1 -> random.nextBoolean();
      case 2 -> text(random);
      case 3 -> {
        List<Object> list = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
          list.add(tree(random, depth - 1));
        }
        yield list;
      }
      default -> {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
          map.put(text(random), tree(random, depth - 1));
        }
        yield map;
      }
    };
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(6); i > 0; i--) {
      text.appendCodePoint(random.nextInt(random.nextBoolean() ? 0x80 : 0xd800));
    }
    return text.toString();
  }
}
