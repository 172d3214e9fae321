package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.commands.dump.Serializer;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Field expiry follows a hash that is moved or copied, and is canceled when it is removed. */
class FieldNotesTest {

  private final EngineHarness cache = new EngineHarness();
  private final EngineHarness.User user = cache.user();

  @BeforeEach
  void aHashWhoseOnlyFieldExpires() {
    user.run("HSET h f v");
    assertThat(user.run("HPEXPIRE h 1000 FIELDS 1 f")).isEqualTo("*1 :1");
    assertThat(cache.engine.nextTick()).isEqualTo(cache.nowMs + 1000);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DEL h",
        "UNLINK h",
        "HDEL h f",
        "SET h v",
        "SUNIONSTORE h other",
        "SORT list STORE h",
        "RENAME list h",
        "COPY list h REPLACE",
        "PEXPIRE h 0",
        "FLUSHDB",
        "FLUSHALL"
      })
  void removingAHashCancelsItsFieldExpiry(String command) {
    user.run("SADD other m");
    user.run("RPUSH list 1");
    assertThat(user.run(command)).doesNotStartWith("-");
    assertThat(cache.engine.nextTick()).isEqualTo(Keyspace.NO_EXPIRY);
  }

  @Test
  void expiryOfAHashCancelsItsFieldExpiry() {
    user.run("PEXPIRE h 10");
    cache.nowMs += 11;
    assertThat(user.run("EXISTS h")).isEqualTo(":0");
    cache.pass(100); // The store checks the removed key's position once more.
    assertThat(cache.engine.nextTick()).isEqualTo(Keyspace.NO_EXPIRY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RENAME h g",
        "RENAMENX h g",
        "MOVE h 1",
        "SWAPDB 0 1",
        "SWAPDB 0 0",
        "DEBUG RELOAD"
      })
  void fieldsOfAMovedHashStillExpire(String command) {
    cache.engine.settings().fixed("enable-debug-command", "yes");
    assertThat(user.run(command)).doesNotStartWith("-");
    cache.pass(1000);
    assertThat(cache.engine.databases().database(0).size()).isZero();
    assertThat(cache.engine.databases().database(1).size()).isZero();
    assertThat(cache.engine.nextTick()).isEqualTo(Keyspace.NO_EXPIRY);
  }

  @Test
  void fieldsOfACopiedHashExpire() {
    user.run("COPY h g");
    user.run("COPY h h DB 1");
    cache.pass(1000);
    assertThat(user.run("DBSIZE")).isEqualTo(":0");
    assertThat(cache.engine.databases().database(1).size()).isZero();
  }

  @Test
  void fieldsOfARestoredHashExpire() {
    Keyspace keys = cache.engine.databases().database(0);
    byte[] payload =
        new Serializer().serialize(keys, keys.find(new byte[] {'h'}, 0, 1, Access.PEEK));
    user.run("DEL h");
    byte[][] words = {"RESTORE".getBytes(US_ASCII), {'g'}, {'0'}, payload};
    cache.engine.request(user.client, Arguments.of(words), user.reply(), cache.nowMs);
    assertThat(user.heard()).isEqualTo("+OK");
    cache.pass(1000);
    assertThat(user.run("DBSIZE")).isEqualTo(":0");
  }

  @Test
  void fieldsExpireOnTimeAfterSwapdb() {
    user.run("SELECT 1");
    user.run("HSET later f v");
    user.run("HPEXPIRE later 3000 FIELDS 1 f");
    user.run("SWAPDB 1 0");
    cache.pass(1000);
    assertThat(user.run("KEYS *")).isEqualTo("*0");
    user.run("SELECT 0");
    assertThat(user.run("KEYS *")).isEqualTo("*1 $5 later");
    cache.pass(2000);
    assertThat(user.run("KEYS *")).isEqualTo("*0");
  }
}
