package dev.trimaran.usage.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testcluster.TrimaranCluster;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisResponseTimeoutException;
import org.redisson.config.Config;

@Timeout(120)
class RedissonTest {

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().redisWithSentinel().build();

  @AutoClose("shutdown")
  final RedissonClient redisson = connect();

  @Test
  void reportsALostReplyWithoutRepeatingTheCommand() {
    var visits = redisson.getAtomicLong("visits");
    cluster.onRequest("INCR").loseReply();

    assertThatThrownBy(visits::incrementAndGet).isInstanceOf(RedisResponseTimeoutException.class);

    assertThat(visits.get()).isOne();
  }

  @Test
  void keepsALockButLosesALaterWriteInAFailover() {
    redisson.getLock("invoices").lock(1, TimeUnit.HOURS);
    long number = redisson.getAtomicLong("invoice-number").incrementAndGet();

    cluster.killCachePrimary();

    var other = connect();
    try {
      assertThat(other.getLock("invoices").tryLock()).isFalse();
      assertThat(other.getAtomicLong("invoice-number").incrementAndGet()).isEqualTo(number);
    } finally {
      other.shutdown();
    }
  }

  private static RedissonClient connect() {
    var config = new Config();
    config
        .useSentinelServers()
        .setMasterName(TrimaranCluster.SENTINEL_MASTER_NAME)
        .addSentinelAddress(cluster.sentinelUri().toString());
    return Redisson.create(config);
  }
}
