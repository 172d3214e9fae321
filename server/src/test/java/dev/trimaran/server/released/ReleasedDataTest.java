package dev.trimaran.server.released;

import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.launch;
import static dev.trimaran.server.InProcessCluster.startReady;
import static dev.trimaran.server.released.ReleasedData.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.subjects.ImportResp;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.events.client.subjects.SubjectsGrpc;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.cache.CacheServer;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.events.EventServer;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.server.host.NodeMemory;
import dev.trimaran.server.restore.EventRestore;
import dev.trimaran.server.tls.ServerTls;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.KurrentDBPersistentSubscriptionsClient;
import io.kurrent.dbclient.ReadAllOptions;
import io.kurrent.dbclient.RecordedEvent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** This build serves {@link ReleasedData} with the same results as the build that wrote it. */
@Tag("slow")
class ReleasedDataTest {

  /** The position that followed the released events. */
  private static final long NEXT_POSITION = 80_071;

  @TempDir static Path directory;

  private static ReleasedData released;
  private static RunningRoles node;

  @BeforeAll
  static void open() throws IOException {
    released = ReleasedData.unpack(directory);
    node = startReady(released.config(released.path("data")));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  static ManagedChannel channel(int port) {
    return NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
  }

  // ---- key-value store

  @Test
  void readsKeysAndTheirHistoryFromAnEarlierRelease() throws IOException {
    ManagedChannel channel = channel(kv(node).clientPorts().getFirst());
    KVGrpc.KVBlockingStub store = KVGrpc.newBlockingStub(channel);
    ByteString all = ByteString.copyFrom(new byte[1]);
    RangeRequest range = RangeRequest.newBuilder().setKey(all).setRangeEnd(all).build();
    assertThat(lines(store.range(range))).isEqualTo(ReleasedData.expected("kv.txt"));
    ByteString history = ByteString.copyFromUtf8("history");
    RangeRequest past = RangeRequest.newBuilder().setKey(history).setRevision(5).build();
    assertThat(lines(store.range(past)))
        .containsExactly("history = version 4 created 2 modified 5 version 4 lease 0");
    channel.shutdownNow();
  }

  /** The member ID 0 records that a store compacts by default. */
  @Test
  void anUpgradedStoreDoesNotEnableDefaultCompaction() {
    assertThat(kv(node).reader().members()).isNotEmpty().noneMatch(member -> member.getID() == 0);
  }

  private static List<String> lines(RangeResponse response) {
    return response.getKvsList().stream().map(ReleasedDataTest::line).toList();
  }

  private static String line(KeyValue pair) {
    return String.format(
        Locale.ROOT,
        "%s = %s created %d modified %d version %d lease %s",
        text(pair.getKey()),
        text(pair.getValue()),
        pair.getCreateRevision(),
        pair.getModRevision(),
        pair.getVersion(),
        Long.toUnsignedString(pair.getLease()));
  }

  // ---- cache

  @Test
  void readsCachedValuesOfEachTypeFromAnEarlierRelease() throws IOException {
    assertThat(cached(requireNonNull(node.cache()))).isEqualTo(ReleasedData.expected("cache.txt"));
  }

  /** The second node starts empty, and finally holds the only replica. */
  @Test
  void anOldStandaloneCacheBecomesAReplicatedUnshardedCluster(@TempDir Path own) throws Exception {
    ReleasedData copy = ReleasedData.unpack(own);
    List<String> ports = FreePorts.pick(6).stream().map(port -> "127.0.0.1:" + port).toList();
    String[] first = {
      "--cache-shards=1",
      "--cache-bus-listen=" + ports.get(0),
      "--cache-cluster-listen=" + ports.get(1),
      "--cache-listen=" + ports.get(4)
    };
    List<String> second =
        List.of(
            "--name=n2",
            "--roles=cache",
            "--data-dir=" + own.resolve("n2"),
            "--cache-listen=" + ports.get(5),
            "--cache-shards=1",
            "--cache-seeds=" + ports.get(0),
            "--cache-bus-listen=" + ports.get(2),
            "--cache-cluster-listen=" + ports.get(3));
    var joining = ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, second, Map.of()));
    try (var n1 = launch(copy.config(copy.path("data"), first));
        var n2 =
            CacheServer.start(
                joining,
                ServerTls.load(joining),
                null,
                Instruments.NONE,
                NodeMemory.account(joining))) {
      CompletableFuture.allOf(requireNonNull(n1.cache()).ready(), n2.ready())
          .get(60, TimeUnit.SECONDS);
      assertThat(cached(n2)).isEqualTo(ReleasedData.expected("cache.txt"));
      try (Jedis client = client(requireNonNull(n1.cache()))) {
        client.sendCommand(() -> "RING".getBytes(UTF_8), "REMOVE", "n1");
        Await.until("n1 has no replica", () -> client.info("ring").contains("ring_in_sets_of:0"));
      }
      assertThat(cached(n2)).isEqualTo(ReleasedData.expected("cache.txt"));
    }
  }

  static Jedis client(CacheServer server) {
    var address = server.addresses().getFirst();
    return new Jedis(address.getHostString(), address.getPort(), 60_000);
  }

  /** Returns one line for each entry of a cache. */
  private static List<String> cached(CacheServer server) {
    List<String> found = new ArrayList<>();
    try (Jedis cache = client(server)) {
      for (String key : new TreeSet<>(cache.keys("*"))) {
        String type = cache.type(key);
        List<String> values = new ArrayList<>();
        switch (type) {
          case "string" -> values.add(text(cache.get(key.getBytes(UTF_8))));
          case "list" -> values.addAll(cache.lrange(key, 0, -1));
          case "set" -> values.addAll(new TreeSet<>(cache.smembers(key)));
          case "hash" ->
              new TreeMap<>(cache.hgetAll(key))
                  .forEach((field, value) -> values.addAll(List.of(field, value)));
          default ->
              cache
                  .zrangeWithScores(key, 0, -1)
                  .forEach(each -> values.add(each.getElement() + " " + each.getScore()));
        }
        found.add(
            key
                + " "
                + type
                + " "
                + String.join(" ", values)
                + " expires "
                + cache.pexpireTime(key));
      }
    }
    return found;
  }

  // ---- events

  /** Includes the data that is decrypted with the subjects' keys. */
  @Test
  void readsEventsAndTheirPositionsFromAnEarlierRelease() throws Exception {
    assertThat(events(requireNonNull(node.events()), NEXT_POSITION)).isEqualTo(retainedEvents());
  }

  /** The earlier release also returned the events that its scavenge left in the active segment. */
  private static List<String> retainedEvents() throws IOException {
    return ReleasedData.expected("events.txt").stream()
        .filter(line -> !line.matches("\\d+ (limited-1 [0-3]|gone-1 0|ended-1 0) .*"))
        .toList();
  }

  /** Returns one line for each event that the earlier release wrote. */
  private static List<String> events(EventServer server, long next) throws Exception {
    KurrentDBClient client = client(server);
    var all = ReadAllOptions.get().forwards().fromStart().maxCount(next);
    List<String> lines =
        client.readAll(all).get(60, TimeUnit.SECONDS).getEvents().stream()
            .map(resolved -> resolved.getEvent())
            .filter(event -> event.getPosition().getCommitUnsigned() < next)
            .filter(event -> !isOfTheSystem(event.getStreamId()) && !isHidden(event))
            .map(ReleasedDataTest::line)
            .toList();
    client.shutdown().get(60, TimeUnit.SECONDS);
    return lines;
  }

  static KurrentDBClient client(EventServer server) {
    return KurrentDBClient.create(
        KurrentDBConnectionString.parseOrThrow(
            "kurrentdb://" + server.address() + "?tls=false&defaultDeadline=30000"));
  }

  private static boolean isOfTheSystem(String stream) {
    return stream.startsWith("$") && !stream.startsWith("$$");
  }

  /**
   * The event's stream retains three events, and a scavenge eventually removes the older events.
   */
  private static boolean isHidden(RecordedEvent event) {
    return event.getStreamId().equals("filler-1") && event.getRevision() < 79_997;
  }

  private static String line(RecordedEvent event) {
    return String.format(
        Locale.ROOT,
        "%d %s %d %s %s %s data %s metadata %s",
        event.getPosition().getCommitUnsigned(),
        event.getStreamId(),
        event.getRevision(),
        event.getEventId(),
        event.getEventType(),
        event.getContentType(),
        text(event.getEventData()),
        text(event.getUserMetadata()));
  }

  @Test
  void listsPersistentSubscriptionsFromAnEarlierRelease() throws Exception {
    KurrentDBClient client = client(requireNonNull(node.events()));
    var groups = KurrentDBPersistentSubscriptionsClient.from(client).listAll();
    assertThat(groups.get(60, TimeUnit.SECONDS))
        .map(group -> group.getEventSource() + " " + group.getGroupName())
        .containsExactly("account-1 g1");
    client.shutdown().get(60, TimeUnit.SECONDS);
  }

  // ---- backup

  /** With the exported keys, the backup yields the same events as the data directory. */
  @Test
  void restoresABackupAndExportedKeysFromAnEarlierRelease() throws Exception {
    ServerConfig config = released.config(directory.resolve("restored"));
    long next = EventRestore.run(config, released.path("backup"));
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      ManagedChannel channel = channel(server.address().port());
      assertThat(imported(channel, released.path("keys.bin"))).isEqualTo(1);
      channel.shutdownNow();
      assertThat(events(server, next)).isEqualTo(retainedEvents());
    }
  }

  static long imported(ManagedChannel channel, Path keys) throws IOException {
    CompletableFuture<ImportResp> answer = new CompletableFuture<>();
    StreamObserver<SubjectKey> call =
        SubjectsGrpc.newStub(channel)
            .import_(
                new StreamObserver<>() {
                  @Override
                  public void onNext(ImportResp response) {
                    answer.complete(response);
                  }

                  @Override
                  public void onError(Throwable failure) {
                    answer.completeExceptionally(failure);
                  }

                  @Override
                  public void onCompleted() {}
                });
    try (InputStream in = Files.newInputStream(keys)) {
      SubjectKey key = SubjectKey.parseDelimitedFrom(in);
      while (!key.getSubject().isEmpty()) { // the last entry has no subject
        call.onNext(key);
        key = SubjectKey.parseDelimitedFrom(in);
      }
    }
    call.onCompleted();
    return answer.orTimeout(60, TimeUnit.SECONDS).join().getTaken();
  }

  // ---- read model

  /** The read model resumes from its checkpoint and is not rebuilt. */
  @Test
  void resumesAReadModelFromAnEarlierRelease() throws Exception {
    assertThat(balancesAfterADeposit(released, requireNonNull(node.events())))
        .containsExactly("a0 196", "a1 153", "a2 159", "a3 165", "a4 171", "a5 177", "a6 1183");
  }

  /**
   * Deposits 1000 in account a6, resumes the earlier release's read model, and returns its rows.
   */
  static List<String> balancesAfterADeposit(ReleasedData released, EventServer server)
      throws Exception {
    var database = new JdbcDatabase("jdbc:sqlite:" + released.path("readmodel.db"));
    var balances = SqlProjection.parse(Files.readString(released.path("balances.sql")));
    try (var log = RemoteEventLog.connect(server.address().toString());
        var running = Projector.of(log, JsonEvents.of(), database).async(balances)) {
      var event =
          new ProposedEvent(
              new UUID(1, 1),
              "Deposited",
              ContentType.JSON,
              "{\"account\":\"a6\",\"amount\":1000}".getBytes(UTF_8),
              new byte[0],
              List.of());
      var result = log.append(Append.to("account-6", ExpectedRevision.ANY, List.of(event)));
      assertThat(result).isInstanceOf(AppendResult.Written.class);
      long position = ((AppendResult.Written) result).position();
      assertThat(running.await(position, Duration.ofSeconds(60))).isTrue();
    }
    List<String> found = new ArrayList<>();
    try (Connection connection = database.getConnection();
        ResultSet rows =
            connection.createStatement().executeQuery("SELECT * FROM balances ORDER BY 1")) {
      while (rows.next()) {
        found.add(rows.getString(1) + " " + rows.getLong(2));
      }
    }
    return found;
  }
}
