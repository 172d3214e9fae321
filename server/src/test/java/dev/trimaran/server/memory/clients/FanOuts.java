package dev.trimaran.server.memory.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;

/** Every recipient must receive a message, although one copy for each would exceed the heap. */
final class FanOuts {

  private static final int RECIPIENTS = 1000;
  private static final int BYTES = 150_000;
  private static final String LARGE = "$" + BYTES;

  private FanOuts() {}

  static List<Recipe> recipes(Target target) {
    return List.of(
        publish(target, "PUBLISH", "SUBSCRIBE"),
        publish(target, "PUBLISH", "PSUBSCRIBE"),
        publish(target, "SPUBLISH", "SSUBSCRIBE"),
        Crowd.recipe(target, "a pipeline of short messages", "PUBLISH", FanOuts::shortMessages),
        Crowd.recipe(target, "a keyspace notification", "SUBSCRIBE", FanOuts::notification),
        Crowd.recipe(target, "many monitors", "MONITOR", FanOuts::monitors),
        Crowd.recipe(target, "a binary request for a monitor", "MONITOR", FanOuts::binaryRequest),
        Crowd.recipe(
            target, "an invalidation for many clients", "CLIENT|TRACKING", FanOuts::invalidation),
        Crowd.recipe(
            target,
            "blocked XREAD",
            "XREAD XADD",
            (crowd, name) ->
                blocked(crowd, name, i -> "XREAD BLOCK 0 STREAMS %1$s 0", "XADD %s * field")),
        Crowd.recipe(target, "blocked XREADGROUP", "XREADGROUP XADD", FanOuts::groups),
        Crowd.recipe(
            target,
            "blocked BLMOVE",
            "BLMOVE",
            (crowd, name) ->
                blocked(crowd, name, i -> "BLMOVE %1$s %1$s LEFT LEFT 0", "LPUSH %s")));
  }

  private static Recipe publish(Target target, String publish, String subscribe) {
    return Crowd.recipe(
        target,
        publish + " after " + subscribe,
        publish + " " + subscribe,
        (crowd, name) -> {
          List<RawClient> subscribers = crowd.open(RECIPIENTS, subscribe + " " + name, "");
          assertThat(crowd.open().call(publish, name, RawClient.noise(1, BYTES)))
              .isEqualTo("" + RECIPIENTS);
          allReceive(subscribers);
        });
  }

  private static void allReceive(List<RawClient> recipients) throws IOException {
    for (RawClient recipient : recipients) {
      assertThat(recipient.read()).endsWith(LARGE);
    }
  }

  private static void shortMessages(Crowd crowd, String name) throws IOException {
    List<RawClient> subscribers = crowd.open(RECIPIENTS, "SUBSCRIBE " + name, "subscribe");
    RawClient publisher = crowd.open();
    publisher.call("MULTI");
    for (int i = 0; i < 400; i++) {
      publisher.call("PUBLISH", name, "m".repeat(200) + i);
    }
    assertThat(publisher.call("EXEC")).startsWith(RECIPIENTS + " ");
    for (int i = 0; i < 400; i++) {
      assertThat(subscribers.getLast().read()).endsWith("m" + i);
    }
  }

  private static void notification(Crowd crowd, String name) throws IOException {
    List<RawClient> subscribers =
        crowd.open(RECIPIENTS, "SUBSCRIBE __keyevent@0__:set", "subscribe");
    RawClient writer = crowd.open();
    assertThat(writer.call("CONFIG SET notify-keyspace-events E$")).isEqualTo("OK");
    writeLargeKey(writer);
    writer.call("CONFIG SET notify-keyspace-events", "");
    allReceive(subscribers);
  }

  private static void writeLargeKey(RawClient writer) throws IOException {
    assertThat(writer.call("SET", RawClient.noise(2, BYTES), "value")).isEqualTo("OK");
    assertThat(writer.call("DEL", RawClient.noise(2, BYTES), "absent")).isEqualTo("1");
  }

  private static void monitors(Crowd crowd, String name) throws IOException {
    List<RawClient> monitors = crowd.open(RECIPIENTS, "MONITOR", "OK");
    assertThat(crowd.open().call("EXISTS", name, RawClient.noise(3, BYTES / 3))).isEqualTo("0");
    Await.until(
        "the last monitor has the line",
        () -> monitors.getLast().read().matches("\\$\\d{6}|.*EXISTS.*"));
  }

  private static void binaryRequest(Crowd crowd, String name) throws IOException {
    crowd.open(1, "MONITOR", "OK");
    assertThat(crowd.open().call("EXISTS", name, new byte[8 << 20])).matches("0|-OOM .*");
  }

  private static void invalidation(Crowd crowd, String name) throws IOException {
    List<RawClient> trackers = crowd.open(RECIPIENTS, "PING", "PONG");
    for (RawClient tracker : trackers) {
      assertThat(tracker.call("CLIENT TRACKING ON BCAST REDIRECT", tracker.call("CLIENT ID")))
          .isEqualTo("OK");
      tracker.call("SUBSCRIBE __redis__:invalidate");
    }
    writeLargeKey(crowd.open());
    allReceive(trackers);
  }

  private static void groups(Crowd crowd, String name) throws IOException {
    RawClient admin = crowd.open();
    for (int i = 0; i < RECIPIENTS; i++) {
      assertThat(admin.call("XGROUP CREATE", name, i, "0", "MKSTREAM")).isEqualTo("OK");
    }
    blocked(
        crowd, name, i -> "XREADGROUP GROUP " + i + " c BLOCK 0 STREAMS %1$s >", "XADD %s * field");
  }

  private static void blocked(Crowd crowd, String name, IntFunction<String> read, String write)
      throws IOException {
    List<RawClient> readers = crowd.open(RECIPIENTS, "PING", "PONG");
    for (int i = 0; i < RECIPIENTS; i++) {
      readers.get(i).send(RawClient.request(read.apply(i).formatted(name)));
    }
    RawClient writer = crowd.open();
    Await.until(
        "all readers wait",
        () -> writer.call("INFO clients").contains("blocked_clients:" + RECIPIENTS));
    assertThat(writer.call(write.formatted(name), (Object) RawClient.noise(4, BYTES)))
        .doesNotStartWith("-");
    allReceive(readers);
    writer.call("DEL", name);
  }
}
