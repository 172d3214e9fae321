package dev.trimaran.server.memory.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.Target;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;

/** State that connections keep between their requests, in amounts that would exceed the heap. */
final class RetainedState {

  private static final int CLIENTS = 100;
  private static final int NAMES = 5000;
  private static final int NAME_BYTES = 300_000;

  private RetainedState() {}

  static List<Recipe> recipes(Target target) {
    return List.of(
        subscriptions(target, "", "CHANNELS"),
        subscriptions(target, "P", "NUMPAT"),
        subscriptions(target, "S", "SHARDCHANNELS"),
        counts(target, "NUMSUB"),
        counts(target, "SHARDNUMSUB"),
        Crowd.recipe(
            target,
            "watched keys",
            "WATCH",
            (crowd, name) -> untilRejected(crowd, i -> RawClient.request("WATCH", names(i)))),
        Crowd.recipe(
            target,
            "library names",
            "CLIENT|SETINFO",
            (crowd, name) ->
                untilRejected(
                    crowd,
                    i -> RawClient.request("CLIENT SETINFO LIB-NAME", "n".repeat(NAME_BYTES)))),
        Crowd.recipe(
            target,
            "client names",
            "CLIENT|SETNAME CLIENT|GETNAME CLIENT|INFO",
            RetainedState::clientNames),
        Crowd.recipe(target, "one client listed many times", "CLIENT|LIST", RetainedState::list)
            .withClients(4),
        Crowd.recipe(target, "many filters", "CLIENT|KILL", RetainedState::kill).withClients(4),
        Crowd.recipe(
            target,
            "tracked prefixes",
            "CLIENT|TRACKING CLIENT|TRACKINGINFO",
            RetainedState::prefixes),
        Crowd.recipe(target, "tracked keys", "CLIENT|TRACKING", RetainedState::trackedKeys),
        Crowd.recipe(target, "awaited keys", "BLPOP", RetainedState::awaitedKeys),
        Crowd.recipe(
            target,
            "paused requests",
            "CLIENT|PAUSE CLIENT|UNPAUSE",
            RetainedState::pausedRequests),
        Crowd.recipe(target, "open transactions", "MULTI", RetainedState::transactions));
  }

  private static Object[] names(int client) {
    return RawClient.times(NAMES, i -> "{names}:" + client + ":" + i);
  }

  /** Sends requests on new connections until one is rejected. Returns the first connection. */
  private static RawClient untilRejected(Crowd crowd, IntFunction<byte[]> request)
      throws IOException {
    RawClient first = crowd.open();
    String reply = first.call(request.apply(0));
    assertThat(reply).doesNotStartWith("-");
    for (int i = 1; i < 3 * CLIENTS && !reply.startsWith("-"); i++) {
      reply = crowd.open().call(request.apply(i));
    }
    assertThat(reply).startsWith("-OOM ");
    crowd.open(1, "SUBSCRIBE small", "subscribe");
    return first;
  }

  private static Recipe subscriptions(Target target, String kind, String query) {
    String commands = "%1$sSUBSCRIBE %1$sUNSUBSCRIBE PUBSUB|%2$s".formatted(kind, query);
    return Crowd.recipe(
        target,
        kind + "SUBSCRIBE with many names",
        commands,
        (crowd, name) -> {
          RawClient first =
              untilRejected(crowd, i -> RawClient.request(kind + "SUBSCRIBE", names(i)));
          assertThat(crowd.open().call("PUBSUB", query)).matches("\\{names}.*|\\d{4,}");
          first.send(RawClient.request(kind + "UNSUBSCRIBE"));
          for (int i = 2; i < 2 * NAMES; i++) {
            first.read();
          }
          assertThat(first.read()).contains("unsubscribe").endsWith(" 0");
        });
  }

  private static Recipe counts(Target target, String query) {
    return Crowd.recipe(
            target,
            "PUBSUB " + query,
            "PUBSUB|" + query,
            (crowd, name) ->
                assertThat(
                        crowd
                            .open()
                            .call("PUBSUB " + query, RawClient.times(100, i -> new byte[100_000])))
                    .matches("\\$100000 0 .*|-OOM .*"))
        .withClients(8);
  }

  private static void clientNames(Crowd crowd, String name) throws IOException {
    RawClient first =
        untilRejected(crowd, i -> RawClient.request("CLIENT SETNAME", "n".repeat(NAME_BYTES)));
    assertThat(first.call("CLIENT GETNAME")).isEqualTo("$" + NAME_BYTES);
    assertThat(first.call("CLIENT INFO")).matches("\\$\\d{6}");
  }

  private static void list(Crowd crowd, String name) throws IOException {
    RawClient client = crowd.open();
    client.call("CLIENT SETNAME", "n".repeat(100_000));
    String id = client.call("CLIENT ID");
    assertThat(client.call("CLIENT LIST ID", RawClient.times(3000, i -> id))).startsWith("-OOM ");
  }

  private static void kill(Crowd crowd, String name) throws IOException {
    Object[] filters = RawClient.times(100_000, i -> i % 2 == 0 ? "ADDR" : name);
    assertThat(crowd.open().call("CLIENT KILL", filters)).matches("0|-OOM .*");
  }

  private static void prefixes(Crowd crowd, String name) throws IOException {
    RawClient first =
        untilRejected(
            crowd,
            i -> RawClient.request("CLIENT TRACKING ON BCAST PREFIX", i + "p".repeat(NAME_BYTES)));
    assertThat(first.call("CLIENT TRACKINGINFO")).matches(".* prefixes \\$\\d{6}");
  }

  private static void trackedKeys(Crowd crowd, String name) throws Exception {
    RawClient listener = crowd.open();
    RawClient reader = crowd.open();
    assertThat(reader.call("CLIENT TRACKING ON REDIRECT", listener.call("CLIENT ID")))
        .isEqualTo("OK");
    listener.call("SUBSCRIBE __redis__:invalidate");
    reader.call("GET", name);
    FutureTask<String> oldest =
        new FutureTask<>(() -> {
          try (listener) {
            return listener.read();
          }
        });
    Thread.startVirtualThread(oldest);
    String padding = "k".repeat(10_000);
    for (int batch = 0; batch < 1500; batch++) {
      String prefix = "{tracked}" + batch + padding;
      assertThat(reader.call("EXISTS", RawClient.times(10, i -> prefix + i))).isEqualTo("0");
    }
    assertThat(oldest.get()).endsWith(name);
  }

  private static void awaitedKeys(Crowd crowd, String name) throws IOException {
    List<RawClient> clients = crowd.open(2 * CLIENTS, "PING", "PONG");
    for (int i = 0; i < clients.size(); i++) {
      Object[] arguments = names(i);
      arguments[NAMES - 1] = "0";
      clients.get(i).send(RawClient.request("BLPOP", arguments));
    }
    assertThat(clients.getLast().read()).startsWith("-OOM ");
  }

  private static void pausedRequests(Crowd crowd, String name) throws IOException {
    RawClient admin = crowd.open(1, "CLIENT PAUSE 60000 WRITE", "OK").getFirst();
    List<RawClient> writers = crowd.open(3 * CLIENTS, "PING", "PONG");
    byte[] request = RawClient.request("DEL", name, new byte[400_000]);
    for (RawClient writer : writers) {
      writer.send(request);
    }
    assertThat(admin.call("CLIENT UNPAUSE")).isEqualTo("OK");
    for (RawClient writer : writers) {
      assertThat(writer.read()).matches("0|-OOM .*");
    }
  }

  private static void transactions(Crowd crowd, String name) throws IOException {
    byte[] request = RawClient.request("EXISTS", name, new byte[600_000]);
    for (RawClient client : crowd.open(2 * CLIENTS, "MULTI", "OK")) {
      assertThat(client.call(request)).matches("QUEUED|-OOM .*");
    }
    crowd.open(1, "PING", "PONG");
  }
}
