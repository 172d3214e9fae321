package dev.trimaran.server.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.server.cluster.TestProgram;
import io.kurrent.dbclient.CreatePersistentSubscriptionToStreamOptions;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.KurrentDBPersistentSubscriptionsClient;
import io.kurrent.dbclient.PersistentSubscription;
import io.kurrent.dbclient.PersistentSubscriptionListener;
import io.kurrent.dbclient.ReadStreamOptions;
import io.kurrent.dbclient.ResolvedEvent;
import io.kurrent.dbclient.SubscribeToStreamOptions;
import io.kurrent.dbclient.Subscription;
import io.kurrent.dbclient.SubscriptionListener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * KurrentDB's Java client discovers three real nodes by gossip. The leader is killed while the
 * client appends events and receives them through a catch-up and a persistent subscription.
 */
@Tag("slow")
class KurrentKillLeaderIT {

  private static final String STREAM = "life";
  private static final String GROUP = "g";
  private static final int EVENTS = 80;
  private static final int KILLED_AT = 20;

  private final Executor soon = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

  /** The errors of the calls that were retried. */
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();

  /** The revisions that the catch-up subscription received, in order. */
  private final List<Long> told = new CopyOnWriteArrayList<>();

  private final Set<Long> handled = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> followed = new CompletableFuture<>();
  private final CompletableFuture<Void> consumed = new CompletableFuture<>();
  private ClusterUnderTest cluster;
  private KurrentDBClient client;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException, InterruptedException {
    cluster = ClusterUnderTest.start(TestProgram.server(), 3, directory);
    cluster.awaitAll(Duration.ofSeconds(60));
    String seeds = String.join(",", cluster.eventEndpoints());
    client =
        KurrentDBClient.create(
            KurrentDBConnectionString.parseOrThrow(
                "kurrentdb://" + seeds + "?tls=false&maxDiscoverAttempts=300"));
  }

  @AfterEach
  void stop() {
    cluster.close();
    client.shutdown();
  }

  /** Retries a call until it succeeds. */
  private <T> CompletableFuture<T> stubborn(Supplier<CompletableFuture<T>> call) {
    return call.get()
        .handle((result, failure) -> {
          if (failure == null) {
            return CompletableFuture.completedFuture(result);
          }
          failures.add(failure.toString());
          return CompletableFuture.supplyAsync(() -> stubborn(call), soon).thenCompose(it -> it);
        })
        .thenCompose(outcome -> outcome);
  }

  private void append(int number) throws Exception {
    EventData event =
        EventData.builderAsJson(new UUID(7, number), "lived", "{}".getBytes(UTF_8)).build();
    stubborn(() -> client.appendToStream(STREAM, event)).get(60, TimeUnit.SECONDS);
  }

  /**
   * Resubscribes only once, although a failed attempt may notify both its caller and its listener.
   */
  private void again(AtomicBoolean over, Runnable subscribe) {
    if (!client.isShutdown() && over.compareAndSet(false, true)) {
      soon.execute(subscribe);
    }
  }

  /** Subscribes to the stream, and resumes from the last received event after a failure. */
  private void follow() {
    var over = new AtomicBoolean();
    var listener =
        new SubscriptionListener() {
          @Override
          public void onEvent(Subscription subscription, ResolvedEvent event) {
            told.add(event.getEvent().getRevision());
            if (told.size() == EVENTS) {
              followed.complete(null);
            }
          }

          @Override
          public void onCancelled(Subscription subscription, Throwable failure) {
            again(over, KurrentKillLeaderIT.this::follow);
          }
        };
    SubscribeToStreamOptions options = SubscribeToStreamOptions.get();
    client
        .subscribeToStream(
            STREAM,
            listener,
            told.isEmpty() ? options.fromStart() : options.fromRevision(told.getLast()))
        .exceptionally(failure -> {
          again(over, this::follow);
          throw new CompletionException(failure);
        });
  }

  /** Consumes for the group. Unacknowledged events may be redelivered after the leader crashes. */
  private void consume() {
    var over = new AtomicBoolean();
    var listener =
        new PersistentSubscriptionListener() {
          @Override
          public void onEvent(PersistentSubscription consumer, int retries, ResolvedEvent event) {
            consumer.ack(event);
            handled.add(event.getEvent().getRevision());
            if (handled.size() == EVENTS) {
              consumed.complete(null);
            }
          }

          @Override
          public void onCancelled(PersistentSubscription consumer, Throwable failure) {
            again(over, KurrentKillLeaderIT.this::consume);
          }
        };
    KurrentDBPersistentSubscriptionsClient.from(client)
        .subscribeToStream(STREAM, GROUP, listener)
        .exceptionally(failure -> {
          again(over, this::consume);
          throw new CompletionException(failure);
        });
  }

  @Test
  void eventsAreStoredOnceAndDeliveredWhenTheLeaderIsKilled() throws Exception {
    append(0);
    KurrentDBPersistentSubscriptionsClient.from(client)
        .createToStream(
            STREAM, GROUP, CreatePersistentSubscriptionToStreamOptions.get().fromStart())
        .get(60, TimeUnit.SECONDS);
    consume();
    follow();
    for (int number = 1; number < EVENTS; number++) {
      if (number == KILLED_AT) {
        cluster.awaitLeader(Role.EVENTS).process().signalKill();
      }
      append(number);
    }
    followed.get(60, TimeUnit.SECONDS);
    consumed.get(60, TimeUnit.SECONDS);
    List<Long> revisions = LongStream.range(0, EVENTS).boxed().toList();
    assertThat(told).as("%s", failures).containsExactlyElementsOf(revisions);
    assertThat(handled).containsExactlyInAnyOrderElementsOf(revisions);
    assertThat(
            client.readStream(STREAM, ReadStreamOptions.get()).get().getEvents().stream()
                .map(event -> event.getEvent().getEventId().getLeastSignificantBits())
                .toList())
        .containsExactlyElementsOf(revisions);
  }
}
