package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.HistoryLines;
import dev.trimaran.chaos.history.HistoryRecorder;
import dev.trimaran.chaos.history.Outcome;
import dev.trimaran.chaos.linearizability.Budget;
import dev.trimaran.chaos.linearizability.LinearizabilityChecker;
import dev.trimaran.chaos.linearizability.Verdict;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.chaos.process.run.Workload;
import dev.trimaran.chaos.process.verdict.Hashes;
import dev.trimaran.chaos.process.verdict.Readback;
import dev.trimaran.chaos.process.verdict.Replica;
import dev.trimaran.chaos.process.verdict.Revisions;
import dev.trimaran.chaos.process.watch.WatchedKeys;
import dev.trimaran.chaos.specification.KeyValueSpecification;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The workload of the key-value store. Several clients operate on a few shared keys, and one more
 * client writes each of a sequence of unique keys once. The workload checks that their history is
 * linearizable, and that every member holds all acknowledged writes.
 */
public final class KeyValueWorkload implements Workload {

  /**
   * The request timeout for half of the clients. The other half use {@link #LONG_TIMEOUT}, which is
   * long enough to outlast most faults.
   */
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(8);
  private static final int FIRST_DIRECT_PROCESS = 1_000;
  private static final int FIRST_UNIQUE_KEY_PROCESS = 1_000_000;
  private static final int SHARED_KEY_CLIENTS = 6;

  private final ClusterUnderTest cluster;
  private final OutageMeter meter = new OutageMeter();
  private final HistoryRecorder recorder;
  private final List<RoamingClient> clients = new ArrayList<>();
  private final List<SharedKeysClient> shared = new ArrayList<>();
  private final Map<String, RecordingClient> direct = new HashMap<>();

  /** The connections to the previous endpoints, which may still have requests in progress. */
  private final List<KvClient> replaced = new ArrayList<>();

  private final UniqueKeysClient unique;
  private Connector connector = Connector.CLEAR_TEXT;
  private Optional<WatchedKeys> watched = Optional.empty();
  private int nextDirect = FIRST_DIRECT_PROCESS;
  private final List<Thread> threads = new ArrayList<>();

  /**
   * Creates the clients without starting them.
   *
   * @param pace the interval between puts of unique keys
   * @param pause the pause of each other client between two requests
   */
  public KeyValueWorkload(ClusterUnderTest cluster, Duration pace, Duration pause, long seed) {
    this.cluster = cluster;
    List<String> endpoints = cluster.endpoints();
    long startNanos = System.nanoTime();
    this.recorder = new HistoryRecorder(() -> System.nanoTime() - startNanos);
    for (int i = 0; i < SHARED_KEY_CLIENTS; i++) {
      RecordingClient client = client(endpoints, i, i % 2 == 0 ? SHORT_TIMEOUT : LONG_TIMEOUT);
      shared.add(new SharedKeysClient(i, client, pause, seed + i));
    }
    unique =
        new UniqueKeysClient(FIRST_UNIQUE_KEY_PROCESS, client(endpoints, 0, LONG_TIMEOUT), pace);
  }

  /** Adds watches, leases and compactions. Call this before {@link #start}. */
  public WatchedKeys addWatches(long seed) {
    watched = Optional.of(new WatchedKeys(cluster.endpoints(), connector, seed));
    return watched.get();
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

  @Override
  public String name() {
    return "kv";
  }

  @Override
  public List<OutageMeter> meters() {
    return List.of(meter);
  }

  @Override
  public void start() {
    for (SharedKeysClient one : shared) {
      threads.add(Thread.ofVirtual().name("chaos-shared").start(one));
    }
    threads.add(Thread.ofPlatform().daemon().name("chaos-unique").start(unique));
    watched.ifPresent(WatchedKeys::start);
  }

  @Override
  public void membersChanged() {
    List<String> endpoints = cluster.endpoints();
    watched.ifPresent(keys -> keys.useEndpoints(endpoints));
    replaced.forEach(KvClient::close);
    replaced.clear();
    for (RoamingClient client : clients) {
      replaced.add(
          client.recording().switchTo(connect(endpoints, client.first(), client.timeout())));
    }
  }

  @Override
  public void connectorChanged() {
    connector = cluster.connector();
    direct.values().forEach(RecordingClient::close);
    direct.clear();
    membersChanged();
    // The old connections must go. Their requests in progress are recorded as of unknown outcome.
    replaced.forEach(KvClient::close);
    replaced.clear();
  }

  /** Reads every shared key from the node and records the reads in the history. */
  @Override
  public CompletableFuture<Void> readFrom(Node node) {
    String endpoint = node.member().endpoint();
    RecordingClient one =
        direct.computeIfAbsent(
            endpoint,
            _ -> new RecordingClient(connect(List.of(endpoint), 0, LONG_TIMEOUT), recorder, meter));
    List<CompletableFuture<?>> reads = new ArrayList<>();
    for (String key : SharedKeysClient.KEYS) {
      reads.add(one.call(nextDirect++, new Command.Get(key)));
    }
    return CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new));
  }

  /** Stops the clients and waits for the outcomes of the requests in progress. */
  @Override
  public void stop() throws InterruptedException {
    shared.forEach(SharedKeysClient::stop);
    unique.stop();
    for (Thread thread : threads) {
      thread.join();
    }
    if (watched.isPresent()) {
      watched.get().stop();
    }
  }

  @Override
  public Findings checkNodes() throws InterruptedException {
    Findings watches = watched.isPresent() ? watched.get().awaitQuiet() : Findings.NONE;
    cluster.members().stream().map(this::readFrom).toList().forEach(CompletableFuture::join);
    Readback readback = readback();
    List<String> violations = new ArrayList<>();
    List<String> unchecked = new ArrayList<>();
    long revision = Long.MAX_VALUE;
    for (Node node : cluster.members()) {
      try {
        Replica replica = Replica.read(node, UniqueKeysClient.PREFIX);
        violations.addAll(readback.violations(node.name(), replica.held()));
        revision = Math.min(revision, replica.revision());
      } catch (KvException e) {
        unchecked.add(node.name() + " could not be read at the end: " + e.text());
      }
    }
    Findings findings = new Findings(violations, unchecked).plus(watches);
    return revision == Long.MAX_VALUE ? findings : findings.plus(Hashes.check(cluster, revision));
  }

  @Override
  public Findings checkHistory() {
    History history = history();
    List<String> violations = new ArrayList<>(Revisions.violations(history));
    List<String> unchecked =
        new ArrayList<>(checkNotVacuous(history.count(Outcome.OK), uniquePuts()));
    Verdict verdict =
        new LinearizabilityChecker<>(new KeyValueSpecification(), Budget.DEFAULT).check(history);
    switch (verdict) {
      case Verdict.Legal _ -> {}
      case Verdict.Illegal illegal -> violations.add(illegal.explanation());
      case Verdict.Unknown unknown ->
          unchecked.add("linearizability could not be determined: " + unknown.reason());
    }
    return new Findings(violations, unchecked)
        .plus(watched.map(WatchedKeys::check).orElse(Findings.NONE));
  }

  /** Rejects a run in which nothing was acknowledged, because such a run proves nothing. */
  static List<String> checkNotVacuous(long acknowledged, long uniquePuts) {
    if (acknowledged == 0) {
      return List.of("no operation was acknowledged");
    }
    return uniquePuts == 0 ? List.of("no put of a unique key was acknowledged") : List.of();
  }

  /** Returns the history recorded so far. */
  public History history() {
    return recorder.history();
  }

  /** Returns the number of acknowledged puts of unique keys. */
  public long uniquePuts() {
    return readback().acknowledged();
  }

  private Readback readback() {
    return new Readback(history(), key -> key.startsWith(UniqueKeysClient.PREFIX));
  }

  List<Duration> outages() {
    return meter.outages();
  }

  @Override
  public void saveHistory(Path directory) throws IOException {
    Files.write(directory.resolve("history.jsonl"), HistoryLines.write(history()));
  }

  @Override
  public void close() {
    watched.ifPresent(WatchedKeys::close);
    clients.forEach(client -> client.recording().close());
    direct.values().forEach(RecordingClient::close);
    replaced.forEach(KvClient::close);
  }
}
