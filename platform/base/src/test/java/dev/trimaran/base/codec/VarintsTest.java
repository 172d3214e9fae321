package dev.trimaran.base.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VarintsTest {

  @ParameterizedTest
  @CsvSource({"0, 00", "127, 7f", "150, 9601", "16384, 808001", "-1, ffffffffffffffffff01"})
  void writesTheBytesOfProtocolBuffers(long value, String hex) {
    byte[] array = new byte[11];
    int end = Varints.write(array, 1, value);
    assertThat(HexFormat.of().formatHex(array, 1, end)).isEqualTo(hex);
  }

  @Test
  void readsAndSizesTheValuesAroundEveryPowerOfTwo() throws DecodeException {
    for (int bits = 0; bits < Long.SIZE; bits++) {
      for (long value : new long[] {(1L << bits) - 1, 1L << bits}) {
        byte[] array = new byte[11];
        int end = Varints.write(array, 1, value);
        ByteBuffer buffer = ByteBuffer.wrap(array).position(1);

        assertThat(Varints.size(value)).isEqualTo(end - 1);
        assertThat(Varints.read(buffer)).isEqualTo(value);
        assertThat(buffer.position()).isEqualTo(end);
      }
    }
  }

  @Test
  void encodesAnIntLikeALong() {
    for (int bits = 0; bits < Integer.SIZE - 1; bits++) {
      for (int value : new int[] {(1 << bits) - 1, 1 << bits}) {
        byte[] array = new byte[6];

        byte[] expected = new byte[6];
        assertThat(Varints.writeInt(array, 1, value)).isEqualTo(Varints.write(expected, 1, value));
        assertThat(array).isEqualTo(expected);
        assertThat(Varints.intSize(value)).isEqualTo(Varints.size(value));
        assertThat(Varints.readInt(array, 1)).isEqualTo(value);
      }
    }
  }

  @Test
  void readsAPaddedValue() throws DecodeException {
    assertThat(Varints.read(buffer("8580808000"))).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"'', too short", "ff80, too short", "ffffffffffffffffff02, longer than 64 bits"})
  void rejectsAMalformedValue(String hex, String problem) {
    assertThatThrownBy(() -> Varints.read(buffer(hex)))
        .isInstanceOf(DecodeException.class)
        .hasMessageContaining(problem);
  }

  private static ByteBuffer buffer(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
  }
}
