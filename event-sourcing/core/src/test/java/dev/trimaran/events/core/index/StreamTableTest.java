package dev.trimaran.events.core.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StreamTableTest {

  private static final int STREAMS = 10_000;

  /** Returns the number of distinct slots at which the hashes start probing. */
  private static long places(long secret, LongUnaryOperator hashes) {
    var table = new StreamTable(Segment.MAX_EVENTS, secret);
    return LongStream.range(0, STREAMS)
        .map(hashes)
        .mapToInt(hash -> table.bucket(hash, 0))
        .distinct()
        .count();
  }

  /** Names with similar hashes are easy to find, because the hash function has no secret key. */
  @Test
  void spreadsSimilarHashesAcrossSlots() {
    // The seed is fixed, because multiplicative hashing spreads keys well only for most secrets.
    var random = new SeededRandomness(1);
    for (int run = 0; run < 20; run++) {
      long secret = random.nextLong();
      assertThat(places(secret, i -> i << 32)).as("the same low bits").isGreaterThan(STREAMS / 4);
      assertThat(places(secret, i -> i)).as("the same high bits").isGreaterThan(STREAMS / 4);
    }
  }
}
