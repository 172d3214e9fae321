package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Conditional writes, which locks use instead of scripts. Replies match Redis 8.8 and Valkey 9. */
final class ConditionalWritesTest {

  private final EngineHarness harness = new EngineHarness();
  private final EngineHarness.User user = harness.user();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SET k x IFEQ hello | +OK | $1 x",
        "SET k x IFEQ other | $-1 | $5 hello",
        "SET k x IFEQ other GET | $5 hello | $5 hello",
        "SET k x PX 100 IFEQ hello GET | $5 hello | $1 x",
        "SET k x IFNE hello | $-1 | $5 hello",
        "SET k x IFNE other EX 5 | +OK | $1 x",
        "SET k x IFDEQ 9555E8555C62DCFD | +OK | $1 x",
        "SET k x IFDNE 9555e8555c62dcfd | $-1 | $5 hello",
        "SET k x IFDEQ 12 | -ERR must be exactly 16 hexadecimal characters | $5 hello",
        "SET k x IFEQ a IFNE b | -ERR syntax error | $5 hello",
        "SET k x IFEQ | -ERR syntax error | $5 hello",
        "SET absent x IFEQ a | $-1 | $5 hello",
        "SET absent x IFNE a | +OK | $5 hello",
        "SET list x IFNE a | -WRONGTYPE | $5 hello",
        "DELEX k IFEQ hello | :1 | $-1",
        "DELEX k IFEQ other | :0 | $5 hello",
        "DELEX k IFDNE 0000000000000000 | :1 | $-1",
        "DELEX k | :1 | $-1",
        "DELEX k x y | -ERR Invalid condition | $5 hello",
        "DELEX k IFEQ | -ERR wrong number of arguments | $5 hello",
        "DELEX absent IFNE x | :0 | $5 hello",
        "DELEX list IFEQ a | -ERR Key should be of string type | $5 hello",
        "DELIFEQ k hello | :1 | $-1",
        "DELIFEQ k other | :0 | $5 hello",
        "DIGEST k | $16 9555e8555c62dcfd | $5 hello",
        "DIGEST absent | $-1 | $5 hello"
      })
  void aWriteIsAppliedOnlyIfItsConditionHolds(String request, String reply, String left) {
    user.run("SET k hello");
    user.run("RPUSH list a");
    harness.journalled.clear();
    assertThat(user.run(request)).startsWith(reply);
    assertThat(user.run("GET k")).isEqualTo(left);
    boolean wrote = reply.equals("+OK") || !left.equals("$5 hello");
    assertThat(harness.journalled).hasSize(wrote ? 1 : 0);
  }

  @Test
  void aNoTouchClientResetsIdleTimeOnlyWithTouch() {
    user.run("SET k v");
    assertThat(user.run("CLIENT NO-TOUCH ON")).isEqualTo("+OK");
    assertThat(user.run("CLIENT INFO")).contains("flags=T");
    harness.pass(10_000);
    user.run("GET k");
    assertThat(user.run("OBJECT IDLETIME k")).isEqualTo(":10");
    user.run("TOUCH k");
    assertThat(user.run("OBJECT IDLETIME k")).isEqualTo(":0");
    harness.pass(10_000);
    harness.user().run("GET k");
    assertThat(user.run("OBJECT IDLETIME k")).isEqualTo(":0");
  }
}
