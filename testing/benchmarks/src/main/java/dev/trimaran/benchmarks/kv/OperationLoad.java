package dev.trimaran.benchmarks.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.load.KeySpace;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Puts;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeRequest.SortOrder;
import dev.trimaran.raft.client.etcd.RangeRequest.SortTarget;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** Loads the data of the {@link Operation}s into one server, and runs them. */
final class OperationLoad implements Turn.Load<Operation>, AutoCloseable {

  private static final int LEASES = 10_000;
  private static final int LEASE_TTL_SECONDS = 86_400;
  private static final int HISTORY_EVENTS = 10_000;
  private static final int FILL_BATCH_KEYS = 100;
  private static final int WATCH_STREAMS = 100;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** A longer run of large puts could exceed the store's quota. */
  private static final Duration MAX_LARGE_PUT_WINDOW = Duration.ofSeconds(1);

  private final LoadGenerator generator = new LoadGenerator();
  private final SplittableRandom random = new SplittableRandom(42);
  private final String endpoint;
  private final ManagedChannel channel;
  private final int keys;
  private final ByteString value;

  /** The version of each client's key for compare-and-swap. */
  private final long[] versions = new long[Operation.COMPARE_AND_SWAP.clients];

  private record Run(int clients, Duration ramp, Duration window, LoadGenerator.Probe probe) {}

  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  OperationLoad(String endpoint, int keys, int valueBytes) {
    this.endpoint = endpoint;
    this.channel =
        Connector.grpc(endpoint, null)
            .directExecutor()
            .disableRetry()
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .build();
    this.keys = keys;
    this.value = randomValue(valueBytes);
  }

  void fill() throws IOException, InterruptedException {
    putAll("data", keys);
    for (int bytes : List.of(16_000, 1_000_000)) {
      kv().put(put("large", bytes).setValue(randomValue(bytes)).build());
    }
    var id = new AtomicInteger();
    var grants =
        new Calls<>(
            LeaseGrpc.getLeaseGrantMethod(),
            _ ->
                LeaseGrantRequest.newBuilder()
                    .setID(id.incrementAndGet())
                    .setTTL(LEASE_TTL_SECONDS)
                    .build(),
            response -> response.getTTL() == LEASE_TTL_SECONDS);
    LoadResult granted = generator.runCalls(grants, shape(100), LEASES, TIMEOUT);
    if (granted.errors() > 0) {
      throw new IOException("granting the leases failed: " + granted.firstError());
    }
  }

  @Override
  public Reading run(Operation operation, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws IOException, InterruptedException {
    var run = new Run(operation.clients, ramp, window, probe);
    long before = revision();
    Reading reading =
        switch (operation) {
          case GET_16_KB -> measure(run, largeGets(16_000));
          case GET_1_MB -> measure(run, largeGets(1_000_000));
          case RANGE -> measure(run, ranges(_ -> range(1_000), 1_000, 1_000));
          case KEYS_ONLY -> measure(run, ranges(_ -> range(1_000).setKeysOnly(true), 1_000, 1_000));
          case PAGE -> measure(run, ranges(_ -> range(keys).setLimit(100), 100, keys));
          case COUNT -> measure(run, ranges(_ -> range(keys).setCountOnly(true), 0, keys));
          case GET_DURING_COUNT ->
              measure(
                  run,
                  ranges(client -> client == 0 ? range(keys).setCountOnly(true) : get(), 0, keys));
          case DESCENDING -> measure(run, lastTen(SortTarget.KEY));
          case SORTED -> measure(run, lastTen(SortTarget.MOD));
          case RENEWAL -> measure(run, renewals());
          case COMPARE_AND_SWAP ->
              measure(
                  run,
                  new Calls<>(
                      KVGrpc.getTxnMethod(), this::compareAndSwap, TxnResponse::getSucceeded));
          case TRANSACTION ->
              measure(
                  run,
                  new Calls<>(
                      KVGrpc.getTxnMethod(),
                      _ -> transaction(),
                      txn -> txn.getResponsesCount() == 20));
          case WATCHED_PUT -> watchedPuts(run);
          case UNWATCHED_PUT -> unwatchedPuts(run);
          case CATCH_UP -> catchUp(run);
          case PUT_16_KB -> largePuts(run, 16_000);
          case PUT_1_MB -> largePuts(run, 1_000_000);
        };
    // Without compaction, the faster program would hold more revisions.
    long after = revision();
    if (after > before) {
      kv().compact(CompactionRequest.newBuilder().setRevision(after).setPhysical(true).build());
    }
    return reading;
  }

  private static Workload largeGets(int bytes) {
    var request = RangeRequest.newBuilder().setKey(key("large", bytes)).build();
    return new Calls<>(
        KVGrpc.getRangeMethod(),
        _ -> request,
        response -> response.getKvs(0).getValue().size() == bytes);
  }

  private static Workload ranges(
      IntFunction<RangeRequest.Builder> request, int returned, int count) {
    return new Calls<>(
        KVGrpc.getRangeMethod(),
        client -> request.apply(client).build(),
        response -> response.getKvsCount() == returned && response.getCount() == count);
  }

  private Workload lastTen(SortTarget target) {
    return ranges(
        _ -> range(10_000).setLimit(10).setSortOrder(SortOrder.DESCEND).setSortTarget(target),
        10,
        10_000);
  }

  private Workload renewals() {
    return new Calls<>(
        LeaseGrpc.getLeaseKeepAliveMethod(),
        _ -> LeaseKeepAliveRequest.newBuilder().setID(1L + random.nextInt(LEASES)).build(),
        response -> response.getTTL() == LEASE_TTL_SECONDS);
  }

  private TxnRequest compareAndSwap(int client) {
    return TxnRequest.newBuilder()
        .addCompare(Compare.newBuilder().setKey(key("swap", client)).setVersion(versions[client]++))
        .addSuccess(RequestOp.newBuilder().setRequestPut(put("swap", client)))
        .build();
  }

  private TxnRequest transaction() {
    var txn = TxnRequest.newBuilder();
    int first = random.nextInt(10_000);
    for (int i = 0; i < 10; i++) {
      txn.addSuccess(RequestOp.newBuilder().setRequestRange(get()));
      txn.addSuccess(RequestOp.newBuilder().setRequestPut(put("txn", first + i)));
    }
    return txn.build();
  }

  /** Each put waits for its events, so that a server gains nothing by letting watches lag. */
  private Reading watchedPuts(Run run) throws IOException, InterruptedException {
    try (var watches = new Watches(channel, WATCH_STREAMS)) {
      watches.create(1_000, _ -> watch("watched", 0));
      return repeat(
          run,
          1,
          () -> {
            kv().put(put("watched", 0).build());
            watches.awaitEvents(1_000);
          });
    }
  }

  private Reading unwatchedPuts(Run run) throws IOException, InterruptedException {
    try (var watches = new Watches(channel, WATCH_STREAMS)) {
      // The written keys lie between the watched keys and ranges.
      watches.create(5_000, i -> watch("mixed", 3 * i));
      watches.create(5_000, i -> watch("mixed", 3 * i + 1).setRangeEnd(key("mixed", 3 * i + 2)));
      Reading reading =
          measure(
              run,
              new Calls<>(
                  KVGrpc.getPutMethod(),
                  _ -> put("mixed", 3 * random.nextInt(5_000) + 2).build(),
                  response -> response.hasHeader()));
      watches.awaitEvents(0);
      return reading;
    }
  }

  /**
   * The history has few, large revisions, because etcd sends a watch at most 1,000 revisions every
   * 100 ms.
   */
  private Reading catchUp(Run run) throws IOException, InterruptedException {
    var watch =
        watch("history", 0)
            .setRangeEnd(key("history", HISTORY_EVENTS))
            .setStartRevision(revision() + 1);
    putAll("history", HISTORY_EVENTS);
    int events = run.clients() * HISTORY_EVENTS;
    return repeat(
        run,
        events,
        () -> {
          try (var watches = new Watches(channel, run.clients())) {
            watches.create(run.clients(), _ -> watch);
            watches.awaitEvents(events);
          }
        });
  }

  private Reading largePuts(Run run, int bytes) throws InterruptedException {
    Duration window =
        run.window().compareTo(MAX_LARGE_PUT_WINDOW) < 0 ? run.window() : MAX_LARGE_PUT_WINDOW;
    return measure(
        new Run(run.clients(), run.ramp(), window, run.probe()),
        Puts.random(new KeySpace(16), bytes));
  }

  private Reading measure(Run run, Workload workload) throws InterruptedException {
    return Reading.of(
        generator.run(workload, shape(run.clients()), run.ramp(), run.window(), run.probe()), 1);
  }

  private static Reading repeat(Run run, int unitsPerStep, Step step)
      throws IOException, InterruptedException {
    repeatFor(run.ramp(), step);
    run.probe().opened();
    long from = System.nanoTime();
    double units = (double) unitsPerStep * repeatFor(run.window(), step);
    double seconds = (System.nanoTime() - from) / 1e9;
    run.probe().closed();
    return new Reading(units / seconds, Double.NaN, Double.NaN, 0, "").withRequests(units);
  }

  private static int repeatFor(Duration duration, Step step)
      throws IOException, InterruptedException {
    int steps = 0;
    for (long from = System.nanoTime(); System.nanoTime() - from < duration.toNanos(); steps++) {
      step.run();
    }
    return steps;
  }

  private void putAll(String prefix, int count) {
    for (int first = 0; first < count; first += FILL_BATCH_KEYS) {
      var txn = TxnRequest.newBuilder();
      for (int i = first; i < Math.min(count, first + FILL_BATCH_KEYS); i++) {
        txn.addSuccess(RequestOp.newBuilder().setRequestPut(put(prefix, i)));
      }
      kv().txn(txn.build());
    }
  }

  private long revision() {
    return kv().range(get().build()).getHeader().getRevision();
  }

  private RangeRequest.Builder get() {
    return RangeRequest.newBuilder().setKey(key("data", random.nextInt(keys)));
  }

  private RangeRequest.Builder range(int count) {
    int first = random.nextInt(keys - count + 1);
    return RangeRequest.newBuilder()
        .setKey(key("data", first))
        .setRangeEnd(key("data", first + count));
  }

  private PutRequest.Builder put(String prefix, int number) {
    return PutRequest.newBuilder().setKey(key(prefix, number)).setValue(value);
  }

  private static WatchCreateRequest.Builder watch(String prefix, int number) {
    return WatchCreateRequest.newBuilder().setKey(key(prefix, number));
  }

  /** All numbers have ten digits, so that keys sort by their numbers. */
  private static ByteString key(String prefix, int number) {
    return ByteString.copyFromUtf8(prefix + "/" + (1_000_000_000 + number));
  }

  private ByteString randomValue(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  private LoadShape shape(int clients) {
    return new LoadShape(List.of(endpoint), Math.ceilDiv(clients, 4), clients);
  }

  private KVGrpc.KVBlockingStub kv() {
    return KVGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    channel.shutdownNow();
    generator.close();
  }
}
