package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code INCREX}. The replies and events are those of Redis 8.8. */
final class BoundedIncrementTest {

  private final EngineHarness harness = new EngineHarness();
  private final EngineHarness.User user = harness.user();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "5 | BYINT 2 | *2 :7 :2 | incrby | SET k 7",
        "5 PXAT 9000000 | UBOUND 6 | *2 :6 :1 | incrby | SET k 6 PXAT 9000000",
        "5 | UBOUND 5 EX 9 | *2 :5 :0 | '' | ''",
        "5 | LBOUND 9 SATURATE | *2 :9 :4 | incrby | SET k 9",
        "5 | EX 9 ENX | *2 :6 :1 | incrby expire | SET k 6 PXAT 1009000",
        "5 PXAT 9000000 | PXAT 1 ENX | *2 :6 :1 | incrby | SET k 6 PXAT 9000000",
        "5 PXAT 9000000 | PERSIST | *2 :6 :1 | incrby persist | SET k 6",
        "5 | PERSIST | *2 :6 :1 | incrby | SET k 6",
        "5 | PXAT 1 | *2 :6 :1 | del | DEL k",
        "1.5 | BYFLOAT 0.1 UBOUND 1 SATURATE | *2 $1 1 $4 -0.5 | incrbyfloat | SET k 1",
        "1e20 | BYFLOAT 1 | *2 $21 100000000000000000000 $1 0 | incrbyfloat"
            + " | SET k 100000000000000000000",
        "9223372036854775806 | BYINT 5 | *2 :9223372036854775806 :0 | '' | ''",
        "-9223372036854775807 | BYINT -5 SATURATE | *2 :-9223372036854775808 :-1 | incrby"
            + " | SET k -9223372036854775808",
        "9223372036854775807 | UBOUND -5 SATURATE | -ERR applied increment would overflow | '' | ''",
        "1e4932 | BYFLOAT 1 UBOUND -1e4932 SATURATE | -ERR applied increment would be Infinity"
            + " | '' | ''",
        "1 | BYFLOAT 1 LBOUND inf | -ERR LBOUND can't be greater than UBOUND | '' | ''",
        "inf | BYFLOAT 1 | -ERR value cannot be Infinity | '' | ''"
      })
  void repliesPublishesAndJournalsTheResult(
      String value, String options, String reply, String events, String journaled) {
    user.run("SET k " + value);
    user.run("CONFIG SET notify-keyspace-events EA");
    EngineHarness.User subscriber = harness.user();
    subscriber.run("PSUBSCRIBE __keyevent*");
    harness.journalled.clear();

    assertThat(user.run("INCREX k " + options)).isEqualTo(reply);

    List<String> published =
        Pattern.compile("@0__:(\\w+)")
            .matcher(subscriber.heard())
            .results()
            .map(match -> match.group(1))
            .toList();
    assertThat(String.join(" ", published)).isEqualTo(events);
    assertThat(String.join(";", harness.journalled)).isEqualTo(journaled);
  }

  @Test
  void aRejectedIncrementCreatesNoKeyAndAbortsNoTransaction() {
    user.run("WATCH k");
    assertThat(harness.user().run("INCREX k UBOUND 0")).isEqualTo("*2 :0 :0");
    user.run("MULTI");
    user.run("EXISTS k");
    assertThat(user.run("EXEC")).isEqualTo("*1 :0");
  }
}
