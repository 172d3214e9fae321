package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** During {@code CLIENT PAUSE WRITE} the data does not change. */
final class FrozenDataTest {

  private final EngineHarness cache = new EngineHarness();
  private final EngineHarness.User operator = cache.user();

  @Test
  void anExpiredKeyIsHiddenAndIsRemovedWhenThePauseEnds() {
    operator.run("SET k v PX 100");
    operator.run("CLIENT PAUSE 1000 WRITE");
    cache.journalled.clear();
    assertThat(cache.engine.nextTick()).isEqualTo(cache.nowMs + 1000);

    cache.pass(500);
    assertThat(operator.run("GET k")).isEqualTo("$-1");
    assertThat(operator.run("KEYS *")).isEqualTo("*0");
    assertThat(operator.run("DBSIZE")).isEqualTo(":1");
    assertThat(cache.journalled).isEmpty();

    cache.pass(500);
    assertThat(cache.journalled).containsExactly("DEL k");
  }

  @Test
  void expiredFieldsAreHiddenAndAreRemovedAfterUnpause() {
    operator.run("HSET h a 1 b 2");
    operator.run("HPEXPIRE h 100 FIELDS 1 a");
    operator.run("HPEXPIRE h 600 FIELDS 1 b");
    operator.run("CLIENT PAUSE 5000 WRITE");
    cache.journalled.clear();

    cache.pass(500);
    assertThat(operator.run("HGETALL h")).isEqualTo("*2 $1 b $1 2");
    assertThat(operator.run("HPTTL h FIELDS 2 a b")).isEqualTo("*2 :-2 :100");
    cache.pass(500);
    assertThat(operator.run("HLEN h")).isEqualTo(":0");
    assertThat(cache.journalled).isEmpty();
    assertThat(cache.engine.nextTick()).isGreaterThan(cache.nowMs);

    operator.run("CLIENT UNPAUSE");
    assertThat(cache.engine.nextTick()).isBetween(0L, cache.nowMs);
    cache.pass(0);
    assertThat(cache.journalled).containsExactly("HDEL h a b");
  }

  @Test
  void nothingIsEvictedDuringAPauseEvenForAPendingWrite() {
    operator.run("SET k v");
    operator.run("CLIENT PAUSE 1000 WRITE");
    operator.run("CONFIG SET maxmemory-policy allkeys-lru maxmemory 1");

    assertThat(cache.user().run("SET other v")).isEmpty();
    cache.pass(1);
    assertThat(operator.run("GET k")).isEqualTo("$1 v");

    cache.pass(1000);
    assertThat(operator.run("GET k")).isEqualTo("$-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUBLISH c m", "SPUBLISH c m", "PFCOUNT k"})
  void replicatedCommandsArePausedInsideAndOutsideTransactions(String command) {
    EngineHarness.User alone = cache.user();
    EngineHarness.User inTransaction = cache.user();
    inTransaction.run("MULTI");
    inTransaction.run(command);
    operator.run("CLIENT PAUSE 1000 WRITE");

    assertThat(alone.run(command)).isEmpty();
    assertThat(inTransaction.run("EXEC")).isEmpty();

    cache.pass(1000);
    assertThat(alone.heard()).isEqualTo(":0");
    assertThat(inTransaction.heard()).isEqualTo("*1 :0");
  }
}
