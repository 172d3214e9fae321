package dev.trimaran.cache.core.store.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Crc64Test {

  @Test
  void matchesTheStandardCheckValue() {
    byte[] digits = "123456789".getBytes(StandardCharsets.US_ASCII);
    assertThat(Crc64.of(digits, 0, digits.length)).isEqualTo(0xe9c6d914c4b8d9caL);
  }

  @Test
  void wholeWordsGiveTheSameResultAsSingleBytes() {
    byte[] bytes = new byte[4096];
    new Random(1).nextBytes(bytes);
    long sum = 0;
    for (int length = 1; length < bytes.length; length++) {
      sum = Crc64.update(sum, bytes, length, 1);
      assertThat(Crc64.of(bytes, 1, length)).isEqualTo(sum);
    }
  }
}
