package dev.trimaran.cache.core.commands.string;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares hashes with Redis 8.8's DIGEST, at the boundaries of XXH3's input length ranges. */
final class Xxh3Test {

  @ParameterizedTest
  @CsvSource({
    "0, 2d06800538d394c2",
    "1, 4c5cca45d0f4811f",
    "2, a7e250c97710ff27",
    "3, 15f7093b173d005c",
    "4, dca012f95811b6b9",
    "8, dec6a9a43575982e",
    "9, cbe393399f17ffbd",
    "16, 7e484c18d74895d0",
    "17, 208bde5ee2bed407",
    "32, 03df0ac5255d1446",
    "33, 199a362122d71f46",
    "96, d245cd2541582982",
    "128, f92b70eaa21a6288",
    "129, f8f76713f2bb60fa",
    "240, ccc7375172c41f03",
    "241, 0b3b630948ce4a00",
    "1024, 23bc880ebf0d29c6",
    "1025, c09fdfbc398c7d82",
    "5000, 559fff92c2b7f8ee",
  })
  void hashesAsRedisDoes(int length, String expected) {
    byte[] bytes = new byte[length + 3];
    for (int i = 0; i < length; i++) {
      bytes[i + 3] = (byte) (31 * i + 7);
    }
    assertThat(HexFormat.of().toHexDigits(Xxh3.hash(bytes, 3, length))).isEqualTo(expected);
  }
}
