package dev.trimaran.events.core.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.testsupport.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MetadataJsonTest {

  private static StreamMetadata read(String json) {
    return MetadataJson.read(json.getBytes(UTF_8));
  }

  @Test
  void parsesMaxCountMaxAgeAndTruncateBefore() {
    assertThat(read("{\"$maxCount\": 10, \"$maxAge\":3600 ,\"$tb\":5}"))
        .isEqualTo(new StreamMetadata(10, 3600, 5));
    assertThat(read("{\"$tb\":9223372036854775807}").truncateBefore())
        .isEqualTo(StreamMetadata.DELETED);
  }

  @Test
  void skipsOtherFields() {
    String json =
        "{\"$acl\":{\"$r\":[\"$all\",\"}\"],\"x\":{}},\"own\":[1,{\"$tb\":9}],\"e\":\"\\\"\\u0041\","
            + "\"t\":true,\"n\":null,\"d\":1.5,\"$maxCount\":3}";
    assertThat(read(json)).isEqualTo(new StreamMetadata(3, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{",
        "nonsense",
        "{\"$maxCount\"",
        "{\"$maxCount\":",
        "{\"a\":{}",
        "{\"a\":[1,}",
        "{\"$maxCount\":\"7\"}",
        "{\"$maxCount\":-7}",
        "{\"$maxCount\":1e3}",
        "{\"$maxCount\":99999999999999999999}",
        "{\"a\":\"\\u12",
        "{\"a\":\"\\uzzzz\"}"
      })
  void treatsInvalidMetadataAsEmpty(String json) {
    assertThat(read(json)).isEqualTo(StreamMetadata.NONE);
  }

  @Test
  void deepNestingDoesNotOverflowTheStack() {
    assertThat(read("{\"a\":" + "[".repeat(100_000))).isEqualTo(StreamMetadata.NONE);
  }

  static LongStream seeds() {
    return Seeds.range(1);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void randomInputDoesNotThrow(long seed) {
    var random = new SplittableRandom(seed);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = new byte[random.nextInt(40)];
      String alphabet = "{}[]\":,\\u0n1 $tb";
      for (int at = 0; at < bytes.length; at++) {
        bytes[at] = (byte) alphabet.charAt(random.nextInt(alphabet.length()));
      }
      assertThat(MetadataJson.read(bytes)).isNotNull();
    }
  }

  @Test
  void reducingMetadataToItsRetentionLimitsPreservesTheirValues() {
    for (String json :
        List.of(
            "{\"$maxCount\":3,\"$acl\":{\"$r\":\"a\"},\"$tb\":9223372036854775807}",
            "{\"$maxAge\":60,\"own\":[1,2]}",
            "{}",
            "none")) {
      byte[] document = json.getBytes(UTF_8);
      byte[] limits = MetadataJson.limits(document);
      assertThat(MetadataJson.read(limits)).as(json).isEqualTo(MetadataJson.read(document));
      assertThat(limits).hasSizeLessThan(60);
    }
  }
}
