package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store evicts down to its limit without waiting for a write, and no further. */
final class MemoryLimitTest {

  private static final int KEYS = 2000;
  private static final int MIB = 1 << 20;

  private final EngineHarness cache = new EngineHarness();
  private final EngineHarness.User user = cache.user();

  @BeforeEach
  void fill() {
    for (int i = 0; i < KEYS; i++) {
      user.run("SET k" + i + " " + "x".repeat(1000));
    }
  }

  /** Ticks until the engine has no more work, and fails if that never happens. */
  private void settle() {
    for (int i = 0; cache.engine.nextTick() == cache.nowMs; i++) {
      assertThat(i).isLessThan(1000);
      cache.pass(0);
    }
  }

  private int keys() {
    return cache.engine.databases().database(0).size();
  }

  @ParameterizedTest
  @ValueSource(strings = {"allkeys-s3fifo", "allkeys-lru", "allkeys-lfu", "allkeys-random"})
  void aLowerLimitEvictsAtOnce(String policy) {
    user.run("CONFIG SET maxmemory-policy " + policy + " maxmemory " + MIB);
    settle();

    assertThat(cache.engine.databases().usedBytes()).isLessThanOrEqualTo(MIB);
    assertThat(keys()).isBetween(KEYS / 5, KEYS / 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"allkeys-s3fifo", "allkeys-lru"})
  void aWriteDoesNotWaitUntilAMuchLowerLimitIsReached(String policy) {
    for (int i = KEYS; i < 10 * KEYS; i++) {
      user.run("SET k" + i + " " + "x".repeat(1000));
    }
    long usedBytes = cache.engine.databases().usedBytes();
    user.run("CONFIG SET maxmemory-policy noeviction maxmemory " + MIB);
    assertThat(user.run("SET new value"))
        .startsWith("-OOM command not allowed when used memory > 'maxmemory'.")
        .contains("allkeys-s3fifo", "volatile-lru");

    user.run("CONFIG SET maxmemory-policy " + policy);
    assertThat(user.run("SET new value")).isEqualTo("+OK");
    assertThat(keys()).isGreaterThan(9 * KEYS);
    for (int i = 0; i < 20; i++) {
      assertThat(user.run("SET large" + i + " " + "x".repeat(MIB / 4))).isEqualTo("+OK");
    }
    assertThat(cache.engine.databases().usedBytes()).isLessThan(usedBytes + MIB);
    settle();
    assertThat(cache.engine.databases().usedBytes()).isLessThanOrEqualTo(MIB);
  }

  @ParameterizedTest
  @ValueSource(strings = {"noeviction", "volatile-lru"})
  void evictionBeginsWhenThePolicyAllowsIt(String policy) {
    user.run("CONFIG SET maxmemory-policy " + policy + " maxmemory " + MIB);
    settle();
    assertThat(keys()).isEqualTo(KEYS);

    user.run("CONFIG SET maxmemory-policy allkeys-lru");
    settle();
    assertThat(cache.engine.databases().usedBytes()).isLessThanOrEqualTo(MIB);
  }

  @ParameterizedTest
  @ValueSource(strings = {"allkeys-s3fifo", "noeviction"})
  void aValueLargerThanTheLimitIsRejected(String policy) {
    user.run("CONFIG SET maxmemory-policy " + policy + " maxmemory 4mb");

    assertThat(user.run("SET k0 " + "x".repeat(5 * MIB)))
        .startsWith("-OOM ")
        .contains("5242880 bytes is larger than the whole cache");
    assertThat(user.run("STRLEN k0")).isEqualTo(":1000");
    assertThat(keys()).isEqualTo(KEYS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SETRANGE big 5000000 x", "SETBIT big 40000000 1", "SETRANGE big 4194000 x"})
  void aValueThatGrowsBeyondTheLimitIsEvictedAlone(String command) {
    user.run("CONFIG SET maxmemory-policy allkeys-lru maxmemory 4mb");
    user.run(command);
    settle();

    assertThat(user.run("EXISTS big")).isEqualTo(":0");
    assertThat(keys()).isEqualTo(KEYS);
  }

  @Test
  void aLargeValueWithinTheLimitIsNotEvicted() {
    user.run("CONFIG SET maxmemory-policy allkeys-s3fifo maxmemory 8mb");
    user.run("SETRANGE big 7000000 x");
    settle();

    assertThat(user.run("EXISTS big")).isEqualTo(":1");
    assertThat(cache.engine.databases().usedBytes()).isLessThanOrEqualTo(8 * MIB);
  }
}
