package dev.trimaran.server.memory.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Clients that are idle, do not read their replies, or do not finish their requests. */
final class SlowClients {

  private SlowClients() {}

  static List<Recipe> recipes(Target target) {
    return List.of(
        Crowd.recipe(target, "idle after a large request and reply", "ECHO", SlowClients::idle),
        Crowd.recipe(
            target, "many connections with partial requests", "PING", SlowClients::manyConnections),
        Crowd.recipe(
            target,
            "unfinished values",
            "ECHO",
            (crowd, name) ->
                unfinished(crowd, 700, RawClient.request("ECHO", "v".repeat(200_000)))),
        Crowd.recipe(
            target,
            "unfinished argument lists",
            "ECHO",
            (crowd, name) ->
                unfinished(
                    crowd, 12, RawClient.request("ECHO", RawClient.times(600_000, i -> "")))),
        Crowd.recipe(target, "replies that nobody reads", "GETRANGE", SlowClients::unread),
        Crowd.recipe(target, "one stalled subscriber", "PUBLISH", SlowClients::stalledSubscriber));
  }

  private static void idle(Crowd crowd, String name) throws IOException {
    List<RawClient> clients = crowd.open(500, "PING", "PONG");
    byte[] request = RawClient.request("ECHO", "v".repeat(100_000));
    byte[] larger = RawClient.request("EXISTS", name, new byte[270_000]);
    for (RawClient client : clients) {
      assertThat(client.call(request)).isEqualTo("$100000");
      assertThat(client.call(larger)).isEqualTo("0");
    }
    for (RawClient client : clients) {
      assertThat(client.call("PING")).isEqualTo("PONG");
    }
  }

  private static void manyConnections(Crowd crowd, String name) throws IOException {
    RawClient first = crowd.open();
    byte[] ping = RawClient.request("PING");
    byte[] pingAndMore = Arrays.copyOf(ping, ping.length + 1);
    pingAndMore[ping.length] = '*';
    int accepted = 0;
    try {
      while (accepted < 10_000 && crowd.open().call(pingAndMore).equals("PONG")) {
        accepted++;
      }
    } catch (SocketException rejected) {
      // The reset of a rejected connection can overtake the error.
    }
    assertThat(accepted).isGreaterThan(3000);
    assertThat(first.call(ping)).isEqualTo("PONG");
  }

  private static void unfinished(Crowd crowd, int clients, byte[] request) throws IOException {
    byte[] partial = Arrays.copyOf(request, request.length - 2);
    for (RawClient client : crowd.open(clients, "PING", "PONG")) {
      client.sendUnlessClosed(partial);
    }
    RawClient last = crowd.open();
    assertThat(last.call(request)).matches("\\$\\d+|-ERR wrong number .*|-OOM .*");
    assertThat(last.call("PING")).isEqualTo("PONG");
  }

  private static void unread(Crowd crowd, String name) throws IOException {
    RawClient owner = crowd.open();
    assertThat(owner.call("SET", name, RawClient.noise(5, 400_000))).isEqualTo("OK");
    int offset = 0;
    for (RawClient client : crowd.open(40, "PING", "PONG")) {
      for (int i = 0; i < 50; i++) {
        client.sendUnlessClosed(RawClient.request("GETRANGE", name, offset++, -1));
      }
    }
    Await.until("a client that reads is served", () -> owner.call("GET", name).equals("$400000"));
    assertThat(owner.call("DEL", name)).isEqualTo("1");
  }

  private static void stalledSubscriber(Crowd crowd, String name) throws IOException {
    RawClient healthy = crowd.open(2, "SUBSCRIBE " + name, "subscribe").getLast();
    RawClient publisher = crowd.open();
    AtomicReference<String> recipients = new AtomicReference<>("2");
    for (int i = 0; "2".equals(recipients.get()); i++) {
      byte[] request = RawClient.request("PUBLISH", name, RawClient.noise(i, 400_000));
      // Messages may be rejected until the stalled subscriber is disconnected.
      Await.until(
          "the message is accepted",
          () -> {
            String reply = publisher.call(request);
            recipients.set(reply);
            return !reply.startsWith("-OOM ");
          });
      assertThat(recipients.get()).isIn("1", "2");
      assertThat(healthy.read()).endsWith("$400000");
    }
  }
}
