package dev.trimaran.cache.node.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.RedisClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Bucket4j over Lettuce: a script compares and swaps the bytes of a token bucket. */
final class Bucket4jIT {

  private static final BucketConfiguration THREE_AN_HOUR =
      BucketConfiguration.builder()
          .addLimit(limit -> limit.capacity(3).refillIntervally(3, Duration.ofHours(1)))
          .build();

  @Test
  void twoConnectionsShareABucketThatRefusesTheFourthRequest() throws IOException {
    try (RunningCache cache = RunningCache.start();
        RedisClient client = RedisClient.create("redis://127.0.0.1:" + cache.port())) {
      Bucket first = bucket(client, "ada");
      Bucket second = bucket(client, "ada");
      assertThat(first.tryConsume(2)).isTrue();
      assertThat(second.tryConsume(1)).isTrue();
      assertThat(first.tryConsume(1)).isFalse();
      assertThat(bucket(client, "grace").getAvailableTokens()).isEqualTo(3);
      assertThat(client.connect().sync().ttl("ada")).isBetween(3_500L, 3_600L);
    }
  }

  private static Bucket bucket(RedisClient client, String key) {
    return Bucket4jLettuce.casBasedBuilder(client)
        .expirationAfterWrite(ExpirationAfterWriteStrategy.fixedTimeToLive(Duration.ofHours(1)))
        .build()
        .getProxy(key.getBytes(StandardCharsets.UTF_8), () -> THREE_AN_HOUR);
  }
}
