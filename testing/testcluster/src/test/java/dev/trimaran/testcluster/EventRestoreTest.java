package dev.trimaran.testcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Subscription;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.kurrent.dbclient.CreatePersistentSubscriptionToStreamOptions;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.KurrentDBPersistentSubscriptionsClient;
import io.kurrent.dbclient.PersistentSubscription;
import io.kurrent.dbclient.PersistentSubscriptionListener;
import io.kurrent.dbclient.ResolvedEvent;
import io.kurrent.dbclient.SubscriptionListener;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Long-lived clients of an event store that is restored to an earlier moment. */
@Tag("slow")
class EventRestoreTest {

  @RegisterExtension
  static final TrimaranCluster CLUSTER = TrimaranCluster.builder().eventStore().build();

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String REMEDY = "after a restore or recovery, restart the application";

  sealed interface Event {}

  record Ordered(String item) implements Event {}

  record Shipped(int parcel) implements Event {}

  private static final Decider<Event, Integer, Event> COUNT =
      Decider.of(0, (event, count) -> List.of(event), (count, event) -> count + 1);

  private final EventStore store = connect(TIMEOUT);
  private final JdbcDataSource database = new JdbcDataSource();

  private static EventStore connect(Duration timeout) {
    var config = RemoteConfig.of(CLUSTER.eventStoreEndpoints().getFirst()).withTimeout(timeout);
    return EventStore.over(RemoteEventLog.connect(config), JsonEvents.of(Event.class));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private long order(String item) {
    return store
        .handle("orders", COUNT, new Ordered(item), new UUID(0, item.hashCode()))
        .position();
  }

  @Test
  void aSubscriptionContinuesAfterTheRestoredEvents() throws Exception {
    order("kept");
    var snapshot = CLUSTER.engine().capture();
    long position = order("repeated");
    order("lost");
    var subscription = new Subscription(store.log(), EventQuery.ALL, 0);
    RecordedEvent kept = subscription.next(TIMEOUT).events().getFirst();

    CLUSTER.restore(snapshot);

    assertThat(store.log().read(Read.stream("orders")).events())
        .usingRecursiveComparison()
        .isEqualTo(List.of(kept));
    assertThat(order("repeated")).isEqualTo(position);
    assertThat(subscription.next(TIMEOUT).events())
        .flatMap(store.events()::read)
        .containsExactly(new Ordered("repeated"));
  }

  @Test
  void readModelsContainOnlyTheRestoredEvents() throws Exception {
    database.setURL("jdbc:h2:mem:restore;DB_CLOSE_DELAY=-1");
    var projector = Projector.of(store.log(), store.events(), database);
    order("kept");
    var snapshot = CLUSTER.engine().capture();
    try (var async = projector.async(items("background"), 2);
        var inline = projector.inline(items("foreground"))) {
      for (String item : List.of("pen", "rug")) {
        long position = order(item);
        try (var restarted = projector.async(items("restarted"))) {
          for (var run : List.of(async, inline, restarted)) {
            assertThat(run.await(position, TIMEOUT)).isTrue();
            assertThat(run.failure()).isEmpty();
          }
        }
        for (String table : List.of("background", "foreground", "restarted")) {
          assertThat(rows(table)).as(table).containsExactly("kept", item);
        }
        CLUSTER.restore(snapshot);
        assertThat(rows("background")).containsExactly("kept");
        assertThat(rows("foreground")).containsExactly("kept");
      }
    }
  }

  private static Projection items(String table) {
    return Projection.named(table)
        .schema("CREATE TABLE {" + table + "} (item VARCHAR)")
        .on(
            Ordered.class,
            (event, db) -> db.update("INSERT INTO {" + table + "} VALUES (?)", event.item()));
  }

  private List<String> rows(String table) throws SQLException {
    List<String> items = new ArrayList<>();
    try (var db = database.getConnection();
        var rows = db.createStatement().executeQuery("SELECT item FROM " + table + " ORDER BY 1")) {
      while (rows.next()) {
        items.add(rows.getString(1));
      }
    }
    return items;
  }

  @Test
  void aProcessWorkerDiscardsItsStateAndTakesOverARestoredLease() throws Exception {
    Decider<Input<Ordered>, Integer, Action> ship =
        Decider.of(
            0,
            (input, sent) -> List.of(new Action.Send("parcels", new Shipped(sent))),
            (sent, action) -> sent + 1);
    var shipping =
        ProcessDefinition.of("shipping", ship)
            .follows(Ordered.class, event -> "all")
            .commands(Event.class, COUNT)
            .lease(Duration.ofHours(1));
    var earlier = store.worker(shipping);
    earlier.runOnce(Duration.ZERO);
    var snapshot = CLUSTER.engine().capture();
    earlier.close();
    try (var worker = store.worker(shipping).start()) {
      for (String item : List.of("pen", "rug")) {
        CLUSTER.restore(snapshot);
        order(item);
        Await.until("a parcel is shipped", () -> !store.read("parcels").isEmpty());
        assertThat(store.read("parcels")).containsExactly(new Shipped(0));
        assertThat(worker.failure()).isEmpty();
      }
    }
    var last = store.worker(shipping);
    last.runOnce(Duration.ZERO);
    assertThat(last.isActive()).isTrue();
    CLUSTER.close();
    last.close();
    assertThat(last.failure()).as("the attempt to release a deleted lease").isEmpty();
  }

  @Test
  void aHandlerContinuesFromTheRestoredCheckpoint() throws Exception {
    var items = new LinkedBlockingQueue<String>();
    try (var handler =
        store
            .handler("mail")
            .fromNow()
            .lease(Duration.ofHours(1))
            .on(Ordered.class, (event, call) -> items.add(event.item()))
            .start()) {
      assertThat(
              handler.await(store.handle("orders", COUNT, new Ordered("pen")).position(), TIMEOUT))
          .isTrue();
      var snapshot = CLUSTER.engine().capture();
      for (Runnable reset :
          List.<Runnable>of(() -> {}, () -> CLUSTER.restore(snapshot), CLUSTER::reset)) {
        reset.run();
        assertThat(
                handler.await(
                    store.handle("orders", COUNT, new Ordered("rug")).position(), TIMEOUT))
            .isTrue();
      }
    }
    assertThat(items).containsExactly("pen", "rug", "rug", "rug");
  }

  @Test
  void aClientSurvivesAResetAndARestartOfTheCluster() {
    order("pen");
    CLUSTER.reset();
    assertThat(store.read("orders")).isEmpty();
    order("pen");
    CLUSTER.close();
    CLUSTER.start();
    assertThat(store.read("orders")).isEmpty();
  }

  @Test
  void thePortAcceptsConnectionsDuringAReset() throws Exception {
    order("lost");
    int port = CLUSTER.engine().port(0, Service.EVENT_STORE);
    var reset = CompletableFuture.runAsync(CLUSTER::reset);
    try {
      while (!reset.isDone()) {
        new Socket(InetAddress.getLoopbackAddress(), port).close();
        Await.pause(Duration.ofMillis(10));
      }
    } finally {
      reset.get();
    }
  }

  @Test
  void anUnchangedStoreIsNotRestarted() {
    order("kept");
    var snapshot = CLUSTER.engine().capture();
    order("lost");
    CLUSTER.restore(snapshot);
    var client =
        KurrentDBClient.create(
            KurrentDBConnectionString.parseOrThrow(CLUSTER.kurrentConnectionString()));
    try {
      client.subscribeToStream("orders", new SubscriptionListener() {}).join();
      CLUSTER.restore(snapshot);
      assertThat(CLUSTER.engine().dropSubscriptions()).isOne();
    } finally {
      client.shutdown().join();
    }
  }

  @Test
  void aClientRejectsAStoreThatLostEventsWithoutAReset() {
    order("pen");
    try (EventStore reader = connect(TIMEOUT)) {
      assertThat(reader.read("orders")).hasSize(1);
      CLUSTER.engine().clear();
      assertThatThrownBy(() -> reader.read("orders"))
          .isInstanceOf(EventLogException.class)
          .hasMessageContaining(REMEDY);

      CLUSTER.reset();
      assertThat(reader.read("orders")).isEmpty();
    }
  }

  @Test
  void workersNameTheRemedyAfterALossWithoutAReset() throws Exception {
    database.setURL("jdbc:h2:mem:loss;DB_CLOSE_DELAY=-1");
    Decider<Input<Ordered>, Integer, Action> ship =
        Decider.of(
            0,
            (input, sent) -> List.of(new Action.Send("parcels", new Shipped(sent))),
            (sent, action) -> sent + 1);
    var shipping =
        ProcessDefinition.of("shipping", ship)
            .follows(Ordered.class, event -> "all")
            .commands(Event.class, COUNT);
    try (var projection = Projector.of(store.log(), store.events(), database).async(items("lost"));
        var handler =
            store.handler("mail").fromNow().on(Ordered.class, (event, call) -> {}).start();
        var process = store.worker(shipping).start()) {
      long position = order("pen");
      assertThat(projection.await(position, TIMEOUT)).isTrue();
      assertThat(handler.await(position, TIMEOUT)).isTrue();
      Await.until("a parcel is shipped", () -> !store.read("parcels").isEmpty());

      CLUSTER.engine().clear();

      Await.until("the projection fails", () -> projection.failure().toString().contains(REMEDY));
      Await.until("the handler fails", () -> handler.failure().toString().contains(REMEDY));
      Await.until("the process fails", () -> process.failure().toString().contains(REMEDY));
    }
  }

  @Test
  void aWriteThatOverlapsAResetIsNotRejected() throws Exception {
    var isSending = new CompletableFuture<Boolean>();
    var mayContinue = new CompletableFuture<Boolean>();
    var isArmed = new AtomicBoolean();
    ClientInterceptor delay =
        new ClientInterceptor() {
          @Override
          public <Q, R> ClientCall<Q, R> interceptCall(
              MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            if (isArmed.get()) {
              isSending.complete(true);
              mayContinue.join();
            }
            return next.newCall(method, options);
          }
        };
    ManagedChannel channel =
        ManagedChannelBuilder.forTarget(CLUSTER.eventStoreEndpoints().getFirst())
            .usePlaintext()
            .intercept(delay)
            .build();
    try (var log = RemoteEventLog.over(List.of(channel), TIMEOUT)) {
      order("pen");
      ProposedEvent event = log.read(Read.stream("orders")).events().getFirst().event();
      isArmed.set(true);
      var result =
          CompletableFuture.supplyAsync(
              () -> log.append(Append.to("copies", ExpectedRevision.ANY, List.of(event))),
              Thread::startVirtualThread);
      isSending.join();

      CLUSTER.reset();
      mayContinue.complete(true);

      assertThat(result.get()).isInstanceOf(AppendResult.Written.class);
    }
  }

  @Test
  void threeNodesRestoreGroupsAndEncryptionKeysForKurrentClients(@TempDir Path directory)
      throws Exception {
    Path key =
        Files.writeString(Files.createTempFile(directory, "master", ".key"), "a1".repeat(32));
    try (var cluster =
        TrimaranCluster.builder()
            .nodes(3)
            .eventStore("--events-master-key-file=" + key, "--election-timeout-ms=3000")
            .build()) {
      checkKurrentClients(cluster, "{\"$subject\":\"ada\"}");
    }
  }

  @Test
  void oneNodeRestoresGroupsForKurrentClients() throws Exception {
    checkKurrentClients(CLUSTER, "{}");
  }

  private static void checkKurrentClients(TrimaranCluster cluster, String metadata)
      throws Exception {
    var settings = KurrentDBConnectionString.parseOrThrow(cluster.kurrentConnectionString());
    var client = KurrentDBClient.create(settings);
    var groups = KurrentDBPersistentSubscriptionsClient.from(client);
    var consumer = new GroupConsumer(groups);
    try {
      client.appendToStream("orders", event("[1]", metadata)).get();
      groups
          .createToStream(
              "orders", "packers", CreatePersistentSubscriptionToStreamOptions.get().fromStart())
          .get();
      var snapshot = cluster.engine().capture();
      consumer.subscribe();
      assertThat(consumer.received.poll(TIMEOUT.toSeconds(), SECONDS)).isEqualTo("[1]");
      for (String data : List.of("[2]", "[3]")) {
        cluster.restore(snapshot);
        client.appendToStream("orders", event(data, metadata)).get();
        assertThat(consumer.received.poll(TIMEOUT.toSeconds(), SECONDS)).isEqualTo("[1]");
        assertThat(consumer.received.poll(TIMEOUT.toSeconds(), SECONDS)).isEqualTo(data);
      }
    } finally {
      consumer.isClosed = true;
      consumer.stop.run();
      client.shutdown().get();
    }
  }

  private static EventData event(String data, String metadata) {
    return EventData.builderAsJson("Ordered", data.getBytes(UTF_8))
        .metadataAsBytes(metadata.getBytes(UTF_8))
        .build();
  }

  /** Subscribes again as soon as its subscription breaks, which is during the restore. */
  private static final class GroupConsumer extends PersistentSubscriptionListener {
    final LinkedBlockingQueue<String> received = new LinkedBlockingQueue<>();
    final KurrentDBPersistentSubscriptionsClient groups;
    volatile Runnable stop = () -> {};
    volatile boolean isClosed;

    GroupConsumer(KurrentDBPersistentSubscriptionsClient groups) {
      this.groups = groups;
    }

    void subscribe() {
      if (!isClosed) {
        var _ = groups.subscribeToStream("orders", "packers", this);
      }
    }

    @Override
    public void onEvent(PersistentSubscription subscription, int retries, ResolvedEvent event) {
      stop = subscription::stop;
      subscription.ack(event);
      received.add(new String(event.getEvent().getEventData(), UTF_8));
    }

    @Override
    public void onCancelled(PersistentSubscription subscription, Throwable failure) {
      subscribe();
    }
  }
}
