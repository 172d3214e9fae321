package dev.trimaran.cache.node.clients;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RBucket;
import org.redisson.api.RLock;
import org.redisson.api.RMap;
import org.redisson.api.RMapCache;
import org.redisson.api.RRateLimiter;
import org.redisson.api.RReadWriteLock;
import org.redisson.api.RSemaphore;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/** Redisson's objects, most of which are scripts, shared by two clients. */
final class RedissonIT {

  private static RunningCache cache;
  private static RedissonClient one;
  private static RedissonClient other;

  @BeforeAll
  static void start() throws IOException {
    cache = RunningCache.start();
    one = client();
    other = client();
  }

  private static RedissonClient client() {
    Config config = new Config();
    config.setCodec(StringCodec.INSTANCE);
    config
        .useSingleServer()
        .setAddress("redis://127.0.0.1:" + cache.port())
        .setConnectionMinimumIdleSize(1);
    return Redisson.create(config);
  }

  @AfterAll
  static void stop() {
    one.shutdown();
    other.shutdown();
    cache.close();
  }

  @Test
  void supportsBucketsAndCounters() {
    RBucket<String> bucket = one.getBucket("b");
    bucket.set("v", Duration.ofSeconds(100));
    assertThat(bucket.get()).isEqualTo("v");
    assertThat(bucket.remainTimeToLive()).isBetween(90_000L, 100_000L);
    assertThat(bucket.setIfAbsent("w")).isFalse();
    assertThat(bucket.delete()).isTrue();
    assertThat(one.getAtomicLong("n").incrementAndGet()).isEqualTo(1);
  }

  @Test
  void lockRefusesASecondLockerUntilItIsReleased() throws Exception {
    passesOn(one.getLock("lock"), other.getLock("lock"));
  }

  @Test
  void fairLockRefusesASecondLockerUntilItIsReleased() throws Exception {
    passesOn(one.getFairLock("fair"), other.getFairLock("fair"));
  }

  private static void passesOn(RLock first, RLock second) throws Exception {
    assertThat(first.tryLock()).isTrue();
    assertThat(first.tryLock()).isTrue();
    assertThat(second.tryLock(50, MILLISECONDS)).isFalse();
    assertThatThrownBy(second::unlock).isInstanceOf(IllegalMonitorStateException.class);

    Future<Boolean> waiting = second.tryLockAsync(20, SECONDS);
    first.unlock();
    assertThat(first.getHoldCount()).isEqualTo(1);
    first.unlock();
    assertThat(waiting.get(Await.TIMEOUT.toSeconds(), SECONDS)).isTrue();
    second.unlock();
    assertThat(first.isLocked()).isFalse();
  }

  @Test
  void readersShareALockThatRefusesAWriter() {
    RReadWriteLock first = one.getReadWriteLock("rw");
    RReadWriteLock second = other.getReadWriteLock("rw");
    assertThat(first.readLock().tryLock()).isTrue();
    assertThat(second.readLock().tryLock()).isTrue();
    second.readLock().unlock();
    assertThat(second.writeLock().tryLock()).isFalse();
    first.readLock().unlock();
    assertThat(second.writeLock().tryLock()).isTrue();
    assertThat(first.readLock().tryLock()).isFalse();
    second.writeLock().unlock();
  }

  @Test
  void mapReturnsThePreviousValue() {
    RMap<String, String> map = one.getMap("map");
    assertThat(map.put("a", "1")).isNull();
    assertThat(map.put("a", "2")).isEqualTo("1");
    assertThat(map.putIfAbsent("a", "3")).isEqualTo("2");
    assertThat(map.replace("a", "1", "4")).isFalse();
    assertThat(map.replace("a", "2", "4")).isTrue();
    assertThat(other.getMap("map").readAllMap()).isEqualTo(Map.of("a", "4"));
    assertThat(map.remove("a")).isEqualTo("4");
  }

  /** Its scripts pack each value with {@code struct}. */
  @Test
  void mapCacheKeepsATtlForEachEntry() {
    RMapCache<String, String> map = one.getMapCache("entries");
    assertThat(map.put("brief", "1", 100, SECONDS)).isNull();
    assertThat(map.put("lasting", "2")).isNull();
    assertThat(map.remainTimeToLive("brief")).isBetween(90_000L, 100_000L);
    assertThat(map.remainTimeToLive("lasting")).isEqualTo(-1);
    assertThat(other.getMapCache("entries").readAllMap())
        .isEqualTo(Map.of("brief", "1", "lasting", "2"));
  }

  @Test
  void semaphoreGivesAReleasedPermitToAWaiter() throws Exception {
    RSemaphore first = one.getSemaphore("permits");
    RSemaphore second = other.getSemaphore("permits");
    assertThat(first.trySetPermits(2)).isTrue();
    assertThat(first.tryAcquire(2)).isTrue();
    assertThat(second.tryAcquire()).isFalse();

    Future<Boolean> waiting = second.tryAcquireAsync(Duration.ofSeconds(20));
    first.release();
    assertThat(waiting.get(Await.TIMEOUT.toSeconds(), SECONDS)).isTrue();
    assertThat(first.availablePermits()).isZero();
  }

  @Test
  void rateLimiterRefusesTheFourthRequest() {
    RRateLimiter first = one.getRateLimiter("rate");
    RRateLimiter second = other.getRateLimiter("rate");
    assertThat(first.trySetRate(RateType.OVERALL, 3, Duration.ofHours(1))).isTrue();
    assertThat(first.tryAcquire(2)).isTrue();
    assertThat(second.tryAcquire()).isTrue();
    assertThat(second.tryAcquire()).isFalse();
    assertThat(first.availablePermits()).isZero();
  }
}
