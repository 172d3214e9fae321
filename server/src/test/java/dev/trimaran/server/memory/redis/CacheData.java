package dev.trimaran.server.memory.redis;

import static dev.trimaran.server.memory.redis.Connection.request;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/** The keys that fill about nine tenths of the cache's share of the heap. */
final class CacheData {

  static final int STRING_BYTES = 4_000_000;
  static final int ELEMENT_BYTES = 1000;
  static final int ELEMENTS = 8000;
  static final int SORTED_ELEMENTS = 27_000;
  static final int KEYS = 20_000;

  private static final int BATCH = 200;

  private CacheData() {}

  /** Returns an element of the collections. The elements sort by their number. */
  static String element(int number) {
    return (1_000_000 + number) + "x".repeat(ELEMENT_BYTES - 7);
  }

  static void fill(Connection redis) throws IOException {
    assertThat(redis.call("SET fill:string", "s".repeat(STRING_BYTES))).isEqualTo("OK");
    for (int first = 0; first < SORTED_ELEMENTS; first += BATCH) {
      int at = first;
      redis.succeed(request("ZADD fill:zset", BATCH, i -> List.of(at + i, element(at + i))));
      if (at < KEYS) {
        redis.succeed(request("MSET", BATCH, i -> List.of("fill:key:" + (at + i), at + i)));
      }
      if (at < ELEMENTS) {
        redis.succeed(request("RPUSH fill:list", BATCH, i -> List.of(element(at + i))));
        redis.succeed(request("SADD fill:set", BATCH, i -> List.of(element(at + i))));
        redis.succeed(request("HSET fill:hash", BATCH, i -> List.of(at + i, element(at + i))));
        for (int i = 0; i < BATCH; i++) {
          redis.send(
              request("XADD fill:stream " + (at + i + 1), 1, n -> List.of("f", element(at))));
        }
        for (int i = 0; i < BATCH; i++) {
          assertThat(redis.read()).isEqualTo((at + i + 1) + "-0");
        }
      }
    }
  }

  static void checkSizes(Connection redis) throws IOException {
    assertThat(redis.call("STRLEN fill:string")).isEqualTo("" + STRING_BYTES);
    assertThat(redis.call("ZCARD fill:zset")).isEqualTo("" + SORTED_ELEMENTS);
    for (String size :
        List.of("LLEN fill:list", "SCARD fill:set", "HLEN fill:hash", "XLEN fill:stream")) {
      assertThat(redis.call(size)).as(size).isEqualTo("" + ELEMENTS);
    }
  }

  static void checkContents(Connection redis) throws IOException {
    assertThat(redis.call(request("EXISTS", KEYS, i -> List.of("fill:key:" + i))))
        .isEqualTo("" + KEYS);
    assertThat(redis.call("BITCOUNT fill:string"))
        .isEqualTo("" + Integer.bitCount('s') * STRING_BYTES);
    assertThat(redis.call("ZINTERCARD 2 fill:set fill:zset")).isEqualTo("" + ELEMENTS);
    for (int i = 0; i < ELEMENTS; i += BATCH) {
      assertThat(redis.call("GET fill:key:" + i)).isEqualTo("" + i);
      assertThat(redis.call("ZSCORE fill:zset", element(i))).isEqualTo("" + i);
      assertThat(redis.call("LPOS fill:list", element(i))).isEqualTo("" + i);
      assertThat(redis.call("HGET fill:hash", i)).isEqualTo("$" + ELEMENT_BYTES);
    }
  }
}
