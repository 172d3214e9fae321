package dev.trimaran.usage.findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimaran.testcluster.TrimaranCluster;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.ScriptOutputType;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Lettuce, and Bucket4j on Lettuce. */
@Timeout(120)
class LettuceTest {

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().nodes(2).redisWithSentinel().build();

  @AutoClose
  final RedisClient client =
      RedisClient.create(
          "redis-sentinel://%s#%s"
              .formatted(
                  cluster.sentinelUri().getAuthority(), TrimaranCluster.SENTINEL_MASTER_NAME));

  @Test
  void executesACommandTwiceAfterALostReply() {
    cluster.onRequest("INCR").loseReply();

    assertThat(client.connect().sync().incr("visits")).isEqualTo(2);
  }

  @Test
  void reportsALostReplyWithoutAutomaticReconnection() {
    client.setOptions(ClientOptions.builder().autoReconnect(false).build());
    cluster.onRequest("INCR").loseReply();

    assertThatThrownBy(() -> client.connect().sync().incr("visits"))
        .isInstanceOf(RedisException.class);
    assertThat(client.connect().sync().get("visits")).isEqualTo("1");
  }

  @Test
  void doesNotReloadAScriptAfterAFailover() {
    var redis = client.connect().sync();
    String digest = redis.scriptLoad("return 1");
    assertThat(redis.<Long>evalsha(digest, ScriptOutputType.INTEGER)).isOne();
    cluster.awaitReplication();

    cluster.killCachePrimary();

    await().forever().ignoreExceptions().until(redis::ping, "PONG"::equals);
    assertThatThrownBy(() -> redis.evalsha(digest, ScriptOutputType.INTEGER))
        .isInstanceOf(RedisNoScriptException.class);
  }

  @Test
  void bucket4jTakesTwoTokensAfterALostReply() {
    var tenPerDay =
        BucketConfiguration.builder()
            .addLimit(limit -> limit.capacity(10).refillIntervally(10, Duration.ofDays(1)))
            .build();
    var bucket =
        Bucket4jLettuce.casBasedBuilder(client)
            .build()
            .getProxy("user-1".getBytes(UTF_8), () -> tenPerDay);
    assertThat(bucket.tryConsume(1)).isTrue();
    assertThat(bucket.getAvailableTokens()).isEqualTo(9);
    cluster.onRequest("EVAL").loseReply();

    assertThat(bucket.tryConsume(1)).isTrue();

    assertThat(bucket.getAvailableTokens()).isEqualTo(7);
  }
}
