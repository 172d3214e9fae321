package dev.trimaran.server.released;

import static dev.trimaran.server.InProcessCluster.join;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.server.cache.CacheServer;
import dev.trimaran.server.cache.TableFollower;
import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.events.EventServer;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.server.host.MovedMembers;
import dev.trimaran.server.host.NodeMemory;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.kv.KvServer;
import dev.trimaran.server.tls.ServerTls;
import io.grpc.ManagedChannel;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.KurrentDBPersistentSubscriptionsClient;
import io.kurrent.dbclient.ReadStreamOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * A cluster of three nodes with a sharded cache that release 0.2.0 (commit 6d71989) wrote, killed
 * with SIGKILL after its last write. {@code expected.txt} is what clients read before the kill.
 *
 * <p>The ownership table holds the default ports of the cache's bus, which a test must not connect
 * to. So the table and the three caches are opened separately here, which reads the cache's
 * snapshots but not its append logs. {@code .ci/check-released-cluster} starts the whole cluster
 * with {@code trimaran up} and compares all of the data.
 */
@Tag("slow")
class ReleasedClusterTest {

  private static final List<String> NODES = List.of("n1", "n2", "n3");

  /** The roles are started separately, because the members have moved to other ports. */
  private record AllRoles(CacheServer cache, RaftHost host, EventServer events, KvServer store) {
    void close() {
      events.close();
      store.close();
      host.close();
      cache.close();
    }
  }

  @TempDir static Path directory;

  private static final List<AllRoles> nodes = new ArrayList<>();
  private static final CompletableFuture<OwnershipTable> table = new CompletableFuture<>();

  @BeforeAll
  static void open() throws IOException {
    ReleasedData.unpack("6d71989.zip", directory);
    Map<String, HostPort> peers = new HashMap<>();
    for (String name : NODES) {
      peers.put(name, new HostPort("127.0.0.1", FreePorts.pick()));
    }
    for (String name : NODES) {
      ServerConfig config = config(name, requireNonNull(peers.get(name)));
      // With this file, the cache would insist on joining its cluster.
      Files.delete(config.cache().directory().resolve("cluster.id"));
      RaftHost host = MovedMembers.open(config, peers);
      TableFollower.followTable(host, ReleasedClusterTest::applied);
      nodes.add(
          new AllRoles(
              CacheServer.start(
                  config,
                  ServerTls.load(config),
                  null,
                  Instruments.NONE,
                  NodeMemory.account(config)),
              host,
              EventServer.start(host, config, List.of(), Map.of()),
              new KvServer(host, config)));
      nodes.getLast().store().listen(List.of(), Map.of());
    }
    for (AllRoles node : nodes) {
      join(node.events().ready());
      join(node.store().publish());
    }
  }

  private static ServerConfig config(String name, HostPort peer) throws IOException {
    List<String> words =
        List.of(
            "--name=" + name,
            "--roles=kv,events,cache",
            "--data-dir=" + directory.resolve("cluster").resolve(name).resolve("data"),
            "--initial-cluster=n1=127.0.0.1:2380,n2=127.0.0.1:2390,n3=127.0.0.1:2400",
            "--listen-peer=" + peer,
            "--listen-client=127.0.0.1:0",
            // KurrentDB's client rejects gossip seeds with a port above 32767.
            "--events-listen=127.0.0.1:" + FreePorts.pick(),
            "--cache-listen=127.0.0.1:0",
            "--cache-append-only=true",
            "--cache-save=",
            "--heartbeat-interval-ms=50",
            "--election-timeout-ms=500");
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
  }

  /** The function and the user were the last changes of the table. */
  private static void applied(OwnershipTable next) {
    if (next.definitions().value().size() == 2) {
      table.complete(next);
    }
  }

  @AfterAll
  static void close() {
    Concurrently.forEach(nodes, AllRoles::close);
  }

  /** The lines of a section of {@code expected.txt}. */
  private static List<String> expected(String section) throws IOException {
    Path file = Path.of("src/test/resources/dev/trimaran/server/released/6d71989/expected.txt");
    return Files.readAllLines(file).stream()
        .dropWhile(line -> !line.equals("# " + section))
        .skip(1)
        .takeWhile(line -> !line.startsWith("# "))
        .toList();
  }

  @Test
  void readsKeysRevisionsAndLeasesFromAnEarlierRelease() throws IOException {
    List<String> keys =
        expected("key-value store").stream().filter(line -> line.startsWith("b'")).toList();
    assertThat(keys).isNotEmpty();
    ByteString all = ByteString.copyFrom(new byte[1]);
    RangeRequest range = RangeRequest.newBuilder().setKey(all).setRangeEnd(all).build();
    for (AllRoles node : nodes) {
      ManagedChannel channel = ReleasedDataTest.channel(node.store().clientPorts().getFirst());
      assertThat(KVGrpc.newBlockingStub(channel).range(range).getKvsList())
          .map(pair ->
              "b'%s' b'%s' %s %s %s %s"
                  .formatted(
                      ReleasedData.text(pair.getKey()),
                      ReleasedData.text(pair.getValue()),
                      pair.getCreateRevision(),
                      pair.getModRevision(),
                      pair.getVersion(),
                      pair.getLease()))
          .isEqualTo(keys);
      channel.shutdownNow();
    }
  }

  @Test
  void readsEventsAndSubscriptionGroupsFromAnEarlierRelease() throws Exception {
    String seeds =
        nodes.stream()
            .map(node -> node.events().address().toString())
            .collect(Collectors.joining(","));
    var client =
        KurrentDBClient.create(
            KurrentDBConnectionString.parseOrThrow("kurrentdb://" + seeds + "?tls=false"));
    List<String> found = new ArrayList<>();
    for (String stream : List.of("order-1", "order-2", "order-3")) {
      for (var resolved : client.readStream(stream, ReadStreamOptions.get()).get().getEvents()) {
        var event = resolved.getEvent();
        found.add(
            "\"%s\" %s %s \"%s\" \"%s\" \"%s\""
                .formatted(
                    stream,
                    event.getRevision(),
                    event.getPosition().getCommitUnsigned(),
                    event.getEventType(),
                    event.getEventId(),
                    new String(event.getEventData(), UTF_8).replace("\"", "\\\"")));
      }
    }
    var groups = KurrentDBPersistentSubscriptionsClient.from(client).listAll().get();
    groups.forEach(group -> found.add(group.getGroupName()));
    client.shutdown().get();
    assertThat(found).isEqualTo(expected("events"));
  }

  @Test
  void readsTheOwnershipTableFromAnEarlierRelease() throws Exception {
    OwnershipTable found = table.get();
    assertThat(found.nodes()).containsOnlyKeys(NODES);
    assertThat(found.rows()).hasSize(256).allMatch(row -> row.inSync().size() == 2);
    assertThat(found.definitions().value().toString()).contains("greet", "reader");
  }

  /** The snapshots hold the first 300 strings, each at two of the three nodes. */
  @Test
  void loadsCacheSnapshotsFromAnEarlierRelease() {
    List<String> numbers = IntStream.rangeClosed(1, 300).mapToObj(Integer::toString).toList();
    String[] keys = numbers.stream().map(number -> "k" + number).toArray(String[]::new);
    List<List<String>> replies = new ArrayList<>();
    for (AllRoles node : nodes) {
      try (Jedis cache = ReleasedDataTest.client(node.cache())) {
        replies.add(cache.mget(keys));
      }
    }
    for (int i = 0; i < keys.length; i++) {
      int key = i;
      assertThat(replies.stream().map(values -> values.get(key)).filter(Objects::nonNull))
          .as(keys[key])
          .containsExactly("v" + numbers.get(key), "v" + numbers.get(key));
    }
  }
}
