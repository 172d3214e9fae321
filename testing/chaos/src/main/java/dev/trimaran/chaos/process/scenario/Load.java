package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.HistoryRecorder;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The clients of a key-value fault test. Several clients operate on a few shared keys. One more
 * client writes a sequence of unique keys, each of which is written only once.
 */
public final class Load implements AutoCloseable {

  /** The default pause of a shared-key client between two requests. */
  public static final Duration PAUSE = Duration.ofMillis(10);

  /**
   * The request timeout for half of the clients. The other half use {@link #LONG_TIMEOUT}, which is
   * long enough to outlast most faults.
   */
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(8);
  private static final int FIRST_DIRECT_PROCESS = 1_000;
  private static final int FIRST_UNIQUE_KEY_PROCESS = 1_000_000;

  private final OutageMeter meter;
  private final HistoryRecorder recorder;
  private final List<RoamingClient> clients = new ArrayList<>();
  private final List<SharedKeysClient> shared = new ArrayList<>();
  private final Map<String, RecordingClient> direct = new HashMap<>();

  /** The connections to the previous endpoints, which may still have requests in progress. */
  private final List<KvClient> replaced = new ArrayList<>();

  private final UniqueKeysClient unique;
  private Connector connector = Connector.CLEAR_TEXT;
  private int nextDirect = FIRST_DIRECT_PROCESS;
  private final List<Thread> threads = new ArrayList<>();

  /**
   * The configuration of the clients.
   *
   * @param sharedKeyClients the number of clients that use the shared keys
   * @param pace the interval between puts of unique keys
   * @param seed the seed for the random choices of the clients that use the shared keys
   */
  public record Clients(int sharedKeyClients, Duration pace, long seed) {}

  /**
   * Creates the clients without starting them.
   *
   * @param pause the pause of each shared-key client between two requests
   */
  public Load(List<String> endpoints, Clients settings, Duration pause, OutageMeter meter) {
    this.meter = meter;
    long startNanos = System.nanoTime();
    this.recorder = new HistoryRecorder(() -> System.nanoTime() - startNanos);
    for (int i = 0; i < settings.sharedKeyClients(); i++) {
      RecordingClient client = client(endpoints, i, i % 2 == 0 ? SHORT_TIMEOUT : LONG_TIMEOUT);
      shared.add(new SharedKeysClient(i, client, pause, settings.seed() + i));
    }
    unique =
        new UniqueKeysClient(
            FIRST_UNIQUE_KEY_PROCESS, client(endpoints, 0, LONG_TIMEOUT), settings.pace());
  }

  /**
   * A client that uses all endpoints in turn.
   *
   * @param first the index of the endpoint with which the client starts
   */
  private record RoamingClient(RecordingClient recording, int first, Duration timeout) {}

  private RecordingClient client(List<String> endpoints, int first, Duration timeout) {
    var client = new RecordingClient(connect(endpoints, first, timeout), recorder, meter);
    clients.add(new RoamingClient(client, first, timeout));
    return client;
  }

  private KvClient connect(List<String> endpoints, int first, Duration timeout) {
    List<String> rotated = new ArrayList<>(endpoints);
    Collections.rotate(rotated, -first);
    return connector.keyValue(
        KvClientConfig.of(rotated)
            .withChoice(KvClientConfig.Choice.ROUND_ROBIN)
            .withTimeout(timeout));
  }

  /** Sends all further requests over new connections, which {@code next} opens. */
  public void useConnector(Connector next, List<String> endpoints) {
    connector = next;
    direct.values().forEach(RecordingClient::close);
    direct.clear();
    useEndpoints(endpoints);
    // The old connections must go. Their requests in progress are recorded as of unknown outcome.
    replaced.forEach(KvClient::close);
    replaced.clear();
  }

  /** Sends all further requests to the given endpoints. Call this after a membership change. */
  public void useEndpoints(List<String> endpoints) {
    replaced.forEach(KvClient::close);
    replaced.clear();
    for (RoamingClient client : clients) {
      replaced.add(
          client.recording().switchTo(connect(endpoints, client.first(), client.timeout())));
    }
  }

  public void start() {
    for (SharedKeysClient one : shared) {
      threads.add(Thread.ofVirtual().name("chaos-shared").start(one));
    }
    threads.add(Thread.ofPlatform().daemon().name("chaos-unique").start(unique));
  }

  /**
   * Reads every shared key from one specific server and records the reads in the history.
   *
   * @return a future that completes when all reads have an outcome
   */
  public CompletableFuture<Void> readAll(String endpoint) {
    RecordingClient one =
        direct.computeIfAbsent(
            endpoint,
            unused ->
                new RecordingClient(connect(List.of(endpoint), 0, LONG_TIMEOUT), recorder, meter));
    List<CompletableFuture<?>> reads = new ArrayList<>();
    for (String key : SharedKeysClient.KEYS) {
      reads.add(one.call(nextDirect++, new Command.Get(key)));
    }
    return CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new));
  }

  /** Stops the clients and waits for the outcomes of the requests in progress. */
  public void stop() throws InterruptedException {
    shared.forEach(SharedKeysClient::stop);
    unique.stop();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** Returns the history recorded so far. */
  public History history() {
    return recorder.history();
  }

  /** Returns whether {@code key} is one of the unique keys. */
  public static boolean isUnique(String key) {
    return key.startsWith(UniqueKeysClient.PREFIX);
  }

  /** Returns the prefix of the unique keys. */
  public static String uniquePrefix() {
    return UniqueKeysClient.PREFIX;
  }

  @Override
  public void close() {
    clients.forEach(client -> client.recording().close());
    direct.values().forEach(RecordingClient::close);
    replaced.forEach(KvClient::close);
  }
}
