package dev.trimaran.testcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.lock.LockGrpc;
import dev.trimaran.raft.client.lock.LockRequest;
import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testsupport.Await;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.GetOption;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.ResolvedEvent;
import io.kurrent.dbclient.SubscribeToStreamOptions;
import io.kurrent.dbclient.Subscription;
import io.kurrent.dbclient.SubscriptionListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ListDirection;

/**
 * Workers that are already waiting when their test begins. Each has a bug that only the loss of the
 * awaited reply reveals. The property {@code repetitions} repeats the verdicts.
 */
@Tag("slow")
class WaitingWorkersTest {
  private static volatile boolean hasBug;

  static Stream<Class<?>> workers() {
    return IntStream.range(0, Integer.getInteger("repetitions", 1))
        .boxed()
        .flatMap(i ->
            Stream.of(BlockingPop.class, PollingPop.class, LockWaiter.class, Subscriber.class));
  }

  @ParameterizedTest
  @MethodSource("workers")
  void onlyTheFaultyWorkerFails(Class<?> worker) {
    hasBug = false;
    List<String> correct = EveryCallFailsTest.run(selectClass(worker), Map.of());
    assertThat(EveryCallFailsTest.failures(correct)).isEmpty();
    assertThat(correct)
        .anyMatch(run -> run.matches("call .*waiting.*"))
        .noneMatch(run -> run.matches("call \\d+, (LPUSH|Unlock|Append).*"));
    hasBug = true;
    assertThat(EveryCallFailsTest.failures(EveryCallFailsTest.run(selectClass(worker), Map.of())))
        .anyMatch(failure -> failure.contains("-waiting:LOSE_REPLY"))
        .allMatch(failure -> failure.contains("the job is lost"));
  }

  static boolean isSelected(ExtensionContext context) {
    return context.getConfigurationParameter("samples").isPresent();
  }

  abstract static class Worker {
    static final String SELECTED = "dev.trimaran.testcluster.WaitingWorkersTest#isSelected";

    volatile boolean isDone;
    volatile boolean isWaiting;
    private volatile boolean isStopped;
    private final ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();

    /** Waits for the job once. */
    abstract void work(boolean isRetry) throws Exception;

    /**
     * Provides the job as the observer, and returns when the worker has done it or will never do
     * it.
     */
    abstract void submit() throws Exception;

    void start() {
      thread.execute(() -> {
        for (boolean isRetry = false; !isDone && !isStopped; isRetry = true) {
          try {
            work(isRetry);
          } catch (Exception expected) {
            // Try again.

          }
        }
      });
    }

    void stop() {
      isStopped = true;
      thread.shutdownNow();
      thread.close();
    }

    @EveryCallFails(modes = FailureMode.LOSE_REPLY, maxRepeats = 3)
    void doesTheJob() throws Exception {
      submit();
      assertThat(isDone).withFailMessage("the job is lost").isTrue();
    }
  }

  /** The bug: after a failure, the worker does not look for a job that it had already taken. */
  @EnabledIf(Worker.SELECTED)
  static class BlockingPop extends Worker {
    @RegisterExtension static TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

    private final Jedis observer = new Jedis(cluster.observerRedisUri(), 30_000);
    private final AtomicInteger rounds = new AtomicInteger();

    @Nullable String take(Jedis redis) throws InterruptedException {
      return redis.blmove("jobs", "taken", ListDirection.RIGHT, ListDirection.LEFT, 0.2);
    }

    @Override
    void work(boolean isRetry) throws InterruptedException {
      try (var redis = new Jedis(cluster.redisUri(), 30_000)) {
        isDone = (!hasBug && redis.llen("taken") > 0) || take(redis) != null;
        rounds.incrementAndGet();
      }
    }

    @BeforeEach
    void begin() {
      start();
      Await.until("the worker waits", () -> rounds.get() > 0);
    }

    @Override
    void submit() {
      observer.lpush("jobs", "job");
      int before = rounds.get();
      Await.until("the worker is idle again", () -> isDone || rounds.get() > before + 2);
    }

    @AfterEach
    void end() {
      stop();
      observer.close();
    }
  }

  @EnabledIf(Worker.SELECTED)
  static class PollingPop extends BlockingPop {
    @Override
    @Nullable String take(Jedis redis) throws InterruptedException {
      Await.pause(Duration.ofMillis(20));
      return redis.lmove("jobs", "taken", ListDirection.RIGHT, ListDirection.LEFT);
    }
  }

  /** The bug: a retry uses a new lease, and so queues behind the worker's own lock. */
  @EnabledIf(Worker.SELECTED)
  static class LockWaiter extends Worker {
    @RegisterExtension
    static TrimaranCluster cluster = TrimaranCluster.builder().keyValueStore().build();

    private static final ByteSequence NAME = ByteSequence.from("job", UTF_8);

    /** Bypasses jetcd, whose own retries would hide the failure. */
    private final ManagedChannel etcd =
        Grpc.newChannelBuilder(
                cluster.etcdEndpoints().getFirst().getAuthority(),
                InsecureChannelCredentials.create())
            .build();

    private final Client observer =
        Client.builder()
            .endpoints(cluster.etcdEndpoints())
            .user(ByteSequence.from(TrimaranCluster.OBSERVER, UTF_8))
            .password(NAME)
            .build();
    private ByteSequence held = NAME;
    private long lease;

    private static long grant(Client client) {
      return client.getLeaseClient().grant(600).join().getID();
    }

    private long contenders() {
      return observer
          .getKVClient()
          .get(NAME, GetOption.builder().isPrefix(true).build())
          .join()
          .getCount();
    }

    @Override
    void work(boolean isRetry) throws Exception {
      lease = isRetry && !hasBug ? lease : grant(observer);
      LockGrpc.newBlockingStub(etcd)
          .lock(LockRequest.newBuilder().setName(KvClient.bytes("job")).setLease(lease).build());
      isDone = true;
    }

    @BeforeEach
    void begin() {
      held = observer.getLockClient().lock(NAME, grant(observer)).join().getKey();
      start();
      Await.until("the worker waits", () -> contenders() == 2);
    }

    @Override
    void submit() {
      observer.getLockClient().unlock(held).join();
      Await.until("the worker is done or stuck", () -> isDone || contenders() == 2);
    }

    @AfterEach
    void end() {
      stop();
      etcd.shutdownNow();
      observer.close();
    }
  }

  /** The bug: after a failure, the worker subscribes at the end of the stream. */
  @EnabledIf(Worker.SELECTED)
  static class Subscriber extends Worker {
    @RegisterExtension
    static TrimaranCluster cluster = TrimaranCluster.builder().eventStore().build();

    private final KurrentDBClient store = connect("");
    private final KurrentDBClient observer = connect(TrimaranCluster.OBSERVER + ":any@");
    private volatile boolean hasSeenLaterEvent;

    private static KurrentDBClient connect(String login) {
      return KurrentDBClient.create(
          KurrentDBConnectionString.parseOrThrow(
              cluster.kurrentConnectionString().replace("//", "//" + login)));
    }

    @Override
    void work(boolean isRetry) throws Exception {
      var ended = new Semaphore(0);
      var listener =
          new SubscriptionListener() {
            @Override
            public void onEvent(Subscription subscription, ResolvedEvent event) {
              if (event.getEvent().getEventType().equals("Job")) {
                isDone = true;
              } else {
                hasSeenLaterEvent = true;
              }
            }

            @Override
            public void onCancelled(Subscription subscription, Throwable failure) {
              ended.release();
            }
          };
      var options = SubscribeToStreamOptions.get();
      Subscription subscription =
          store
              .subscribeToStream(
                  "jobs", listener, isRetry && hasBug ? options.fromEnd() : options.fromStart())
              .get();
      isWaiting = true;
      try {
        ended.acquire();
      } finally {
        subscription.stop();
      }
    }

    private void append(String type) {
      observer.appendToStream("jobs", EventData.builderAsBinary(type, new byte[0]).build()).join();
    }

    @BeforeEach
    void begin() {
      start();
      Await.until("the worker waits", () -> isWaiting);
    }

    @Override
    void submit() {
      append("Job");
      Await.until(
          "the worker has passed the job",
          () -> {
            if (!isDone) {
              append("Later");
            }
            return isDone || hasSeenLaterEvent;
          });
    }

    @AfterEach
    void end() {
      stop();
      store.shutdown().join();
      observer.shutdown().join();
    }
  }
}
