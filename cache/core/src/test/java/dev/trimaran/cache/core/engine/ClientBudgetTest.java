package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.harness.CountingBudget;
import dev.trimaran.cache.core.protocol.reply.Chunks;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.resp.Input;
import dev.trimaran.cache.core.protocol.resp.RequestLimits;
import dev.trimaran.cache.core.protocol.resp.RequestParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The engine keeps the memory of all clients within one budget. */
final class ClientBudgetTest {

  private static final int LIMIT_BYTES = 100_000;

  private final EngineHarness harness = new EngineHarness();
  private final CountingBudget budget = new CountingBudget(LIMIT_BYTES);
  private final Chunks chunks = new Chunks(budget, 0);
  private final EngineHarness.User client = open();

  private EngineHarness.User open() {
    return harness.user(new Reply(Long.MAX_VALUE, chunks));
  }

  private static String numbers(int count, String separator) {
    return IntStream.range(100_000, 100_000 + count)
        .mapToObj(Integer::toString)
        .collect(Collectors.joining(separator));
  }

  @ParameterizedTest
  @CsvSource({
    "SUBSCRIBE c, PUBLISH c",
    "PSUBSCRIBE *, PUBLISH c",
    "SSUBSCRIBE c, SPUBLISH c",
    "MONITOR, SET k",
    "XREAD BLOCK 0 STREAMS s 0, XADD s * f"
  })
  void aMessageForManyRecipientsIsStoredOnce(String listen, String send) {
    List<EngineHarness.User> recipients = Stream.generate(this::open).limit(30).toList();
    recipients.forEach(each -> each.run(listen));
    recipients.forEach(EngineHarness.User::heard);
    String message = numbers(2000, "");
    client.run(send + " " + message);
    assertThat(chunks.usedBytes()).isLessThan(2L * message.length());
    recipients.forEach(each -> assertThat(each.heard()).contains(message));
    assertThat(chunks.usedBytes()).isZero();
  }

  @Test
  void onlyTheReplyThatDoesNotFitIsReplacedByAnError() {
    client.run("SET k " + numbers(20_000, ""));
    Stream.of("MULTI", "INCR n", "GET k", "INCR n").forEach(client::run);
    assertThat(client.run("EXEC")).matches("\\*3 :1 -OOM the reply does not fit .* :2");
  }

  /** The chunks of a reply need a little more than its bytes, as if another thread took memory. */
  @Test
  void aPopThatPassedItsCheckDeliversItsElements() {
    client.run("RPUSH list " + numbers(7_000, " "));
    budget.add(LIMIT_BYTES - budget.usedBytes() - 7_000 * "$6\r\n100000\r\n".length());

    assertThat(client.run("LPOP list 7000")).startsWith("*7000").endsWith("106999");
  }

  @Test
  void aWriteWhoseReplyDoesNotFitReportsThatItWasExecuted() {
    Stream.of("MULTI", "INCR n").forEach(client::run);
    for (int i = 0; i < 100; i++) {
      client.run("INCRBY n 1000000000000");
    }
    budget.add(LIMIT_BYTES);
    assertThat(client.run("EXEC")).contains("-ERR the command was executed").doesNotContain("OOM");
    assertThat(client.run("GET n")).endsWith(" 100000000000001");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SUBSCRIBE %s",
        "WATCH %s",
        "BLPOP %s 0",
        "CLIENT SETNAME %s",
        "HELLO 3 SETNAME %s",
        "CLIENT TRACKING ON BCAST PREFIX %s"
      })
  void clientStateCountsTowardTheBudgetUntilTheClientDisconnects(String template) {
    String request = template.formatted("n".repeat(15_000));
    List<EngineHarness.User> clients = Stream.generate(this::open).limit(5).toList();
    List<String> replies = clients.stream().map(each -> each.run(request)).toList();
    assertThat(replies.getFirst()).doesNotStartWith("-");
    assertThat(replies.getLast()).startsWith("-OOM the request does not fit");
    clients.forEach(each -> harness.engine.close(each.client));
    assertThat(budget.usedBytes()).isZero();
  }

  @Test
  void aFullTrackingTableInvalidatesItsOldestKey() {
    harness.engine.tracking().limitBytes(400);
    Stream.of("HELLO 3", "CLIENT TRACKING ON", "GET a", "GET b").forEach(client::run);
    assertThat(client.run("GET c")).endsWith("invalidate *1 $1 a");
    client.run("MSET b 1 c 1");
    assertThat(harness.engine.tracking().usedBytes()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"ON, EXISTS", "ON BCAST, MSET"})
  void tooManyPendingInvalidationsInvalidateAllKeys(String mode, String command) {
    harness.engine.tracking().limitBytes(400);
    EngineHarness.User tracker = harness.user();
    tracker.run("HELLO 3");
    tracker.run("CLIENT TRACKING " + mode);
    String reply = tracker.run(command + " " + numbers(10_000, " "));
    harness.engine.endBatch();
    assertThat(reply + tracker.heard()).endsWith("invalidate _");
  }

  @Test
  void monitorTruncatesARequestThatExceedsTheBudget() {
    client.run("MONITOR");
    open().run("SET k " + "v".repeat(50_000));
    assertThat(client.heard()).hasSizeLessThan(2000).endsWith("v\" \"... (truncated)\"");
  }

  @Test
  void clientKillAcceptsManyFilters() {
    assertThat(client.run("CLIENT KILL" + " ADDR a".repeat(100_000))).isEqualTo(":0");
  }

  @Test
  void aRequestCanBeDiscardedAtAnyByteAndAbortsItsTransaction() {
    byte[] bytes =
        "*3\r\n$3\r\nSET\r\n$0\r\n\r\n$12\r\nvalue\r\nvalue\r\nEXEC\r\n"
            .getBytes(StandardCharsets.US_ASCII);
    for (int cut = "*3\r\n".length(); cut < bytes.length - "EXEC\r\n".length(); cut++) {
      client.run("MULTI");
      RequestParser parser = new RequestParser(RequestLimits.DEFAULT);
      Input input = new Input();
      for (int at = 0; at < bytes.length; at++) {
        if (at == cut) {
          parser.discard(input);
        }
        input.add(bytes, at, 1);
        if (parser.next(input) == RequestParser.Outcome.REQUEST) {
          harness.engine.request(client.client, parser.arguments(), client.reply(), harness.nowMs);
        }
        input.shrink();
        parser.release(input);
      }
      assertThat(client.heard()).matches("-OOM the request does not fit .* -EXECABORT .*");
    }
  }
}
