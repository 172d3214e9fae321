package dev.trimaran.client.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.Codec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NearCacheTest {
  private static final Key KEY = new Key(new byte[] {1});
  private static final byte[] VALUE = {'v'};

  private long nowMs;
  private final NearCache near = new NearCache(10, Duration.ofMillis(100), () -> nowMs * 1_000_000);

  private boolean hitsAt(long ms) {
    nowMs = ms;
    return near.get(KEY, Codec.of(String.class)) != null;
  }

  @Test
  void countsTheAgeAndTheTtlFromTheRequest() {
    NearCache.Read read = near.reserve(KEY);
    nowMs = 60;
    near.complete(read, VALUE, Long.MAX_VALUE);
    assertThat(hitsAt(99)).isTrue();
    assertThat(hitsAt(100)).isFalse();
    read = near.reserve(KEY);
    nowMs = 110;
    near.complete(read, VALUE, 20);
    assertThat(hitsAt(118)).isTrue();
    assertThat(hitsAt(119)).isFalse();
  }

  @Test
  void discardsAReplyThatAnInvalidationOvertook() {
    for (Runnable invalidation : List.<Runnable>of(() -> near.invalidate(KEY), near::clear)) {
      NearCache.Read overtaken = near.reserve(KEY);
      invalidation.run();
      NearCache.Read later = near.reserve(KEY);
      near.complete(overtaken, VALUE, -1);
      assertThat(hitsAt(0)).isFalse();
      near.complete(later, VALUE, -1);
      assertThat(hitsAt(0)).isTrue();
    }
  }

  @Test
  void limitsTheNumberOfEntries() {
    near.release(near.reserve(KEY));
    assertThat(near.size()).isZero();
    for (byte i = 0; i < 100; i++) {
      near.complete(near.reserve(new Key(new byte[] {i})), VALUE, -1);
    }
    assertThat(near.size()).isEqualTo(10);
  }

  @Test
  void rejectsInvalidOptions() {
    CacheOptions options = CacheOptions.defaults();
    assertThatThrownBy(() -> options.withNearCache(0, Duration.ofSeconds(1)))
        .hasMessageContaining("size");
    assertThatThrownBy(() -> options.withNearCache(1, Duration.ZERO))
        .hasMessageContaining("maximum age");
    assertThatThrownBy(() -> options.withLoadLease(Duration.ofMinutes(61)))
        .hasMessageContaining("lease");
  }
}
