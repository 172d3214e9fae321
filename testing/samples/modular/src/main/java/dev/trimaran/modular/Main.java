package dev.trimaran.modular;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.node.example.TicketCluster;
import dev.trimaran.testcluster.TrimaranCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;

/** Prints one result of each library. The arguments are those of the manual's Raft example. */
public final class Main {

  record Deposited(int amount) {}

  private Main() {}

  public static void main(String[] args) throws IOException {
    System.out.println(Cache.class.getModule());
    TicketCluster.main(args);
    try (var cache = Cache.start(CacheSettings.ofStrings().withPort(0))) {
      System.out.println("embedded script " + script(cache.address().orElseThrow().getPort()));
    }
    System.out.println(
        "embedded balance " + deposit(EmbeddedEvents.start(Path.of(args[0], "events"))));

    try (var member = EmbeddedMember.start()) {
      System.out.println("member visits " + member.client().counter("visits").incrementAndGet());
    }

    try (var cluster =
            TrimaranCluster.builder().nodes(3).cache().keyValueStore().eventStore().build();
        var keys =
            KvClient.connect(cluster.etcdEndpoints().stream().map(URI::getAuthority).toList())) {
      KvClient.join(keys.put("key", "value"));
      System.out.println("remote keys " + KvClient.join(keys.get("key")).getCount());
      System.out.println("remote script " + script(cluster.redisUri().getPort()));
      System.out.println(
          "remote balance "
              + deposit(RemoteEventLog.connect(String.join(",", cluster.eventStoreEndpoints()))));
    }
  }

  private static String script(int port) throws IOException {
    try (var socket = new Socket("127.0.0.1", port)) {
      socket.getOutputStream().write("EVAL \"return 6 * 7\" 0\r\n".getBytes(UTF_8));
      return new Scanner(socket.getInputStream(), UTF_8).nextLine();
    }
  }

  private static int deposit(EventLog log) {
    Decider<Integer, Integer, Deposited> account =
        Decider.of(
            0,
            (amount, sum) -> List.of(new Deposited(amount)),
            (sum, event) -> sum + event.amount());
    try (var store = EventStore.over(log, JsonEvents.of(Deposited.class))) {
      store.handle("account-7", account, 100);
      return store.handle("account-7", account, 50).state();
    }
  }
}
