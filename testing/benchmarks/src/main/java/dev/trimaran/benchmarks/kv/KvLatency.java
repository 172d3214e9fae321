package dev.trimaran.benchmarks.kv;

import static dev.trimaran.benchmarks.latency.LatencyPhase.KV_COMPACTION;
import static dev.trimaran.benchmarks.latency.LatencyPhase.KV_SNAPSHOT;
import static dev.trimaran.benchmarks.latency.LatencyPhase.KV_STEADY;

import com.google.protobuf.ByteString;
import dev.trimaran.benchmarks.latency.LatencyPhase;
import dev.trimaran.benchmarks.latency.LatencyRun;
import dev.trimaran.benchmarks.load.Compaction;
import dev.trimaran.benchmarks.load.GrpcMessage;
import dev.trimaran.benchmarks.load.KeySpace;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.OpenLoop;
import dev.trimaran.benchmarks.load.Protobuf;
import dev.trimaran.benchmarks.load.Puts;
import dev.trimaran.benchmarks.load.Ranges;
import dev.trimaran.benchmarks.load.UnaryCalls;
import dev.trimaran.benchmarks.load.Work;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.benchmarks.machine.DataFiles;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The latency phases of a key-value cluster, whose clients use all three nodes. */
public final class KvLatency {

  public static final int KEYS = 1_000_000;

  private static final int NODES = 3;
  private static final int VALUE_BYTES = 1_000;
  private static final int PUTS_PER_BATCH = 100;
  private static final String TXN = "/etcdserverpb.KV/Txn";

  /** The default quota of 2 GiB leaves etcd no room for larger sizes. */
  private static final long QUOTA_BYTES = 8L << 30;

  /** Both products give a complete Raft snapshot this suffix. */
  private static final String SNAPSHOT = ".snap";

  private static final String UNFINISHED_SNAPSHOT = "writing.tmp";

  /** The time in which a snapshot that has become due creates its file. */
  private static final Duration SNAPSHOT_START_DELAY = Duration.ofMillis(30);

  private final LatencyRun run;
  private final ServerGroup group;
  private final Cluster cluster;
  private final boolean isEtcd;
  private final KeySpace keys;
  private final OpenLoop load;
  private long lastPaddingNanos;
  private long snapshotNanos;

  /** Starts a cluster of a program that accepts etcd's flags. */
  public KvLatency(LatencyRun run, Program program) throws IOException, InterruptedException {
    this.run = run;
    this.group = run.turn().newGroup();
    this.cluster =
        Cluster.start(program.with("--quota-backend-bytes=" + QUOTA_BYTES), group, NODES, false);
    this.isEtcd = program.name().equals("etcd");
    this.keys = new KeySpace(run.scaled(KEYS));
    List<Workload> workloads =
        List.of(Puts.random(keys, VALUE_BYTES), new Ranges(keys, VALUE_BYTES));
    this.load = new OpenLoop(run.generator(), workloads, cluster.endpoints(), 2_000);
  }

  public void measure() throws IOException, InterruptedException {
    run.call("loading the store", batches(), leader(8), Math.ceilDiv(keys.size(), PUTS_PER_BATCH));
    awaitSnapshots();
    run.warmUp(load::during);
    measure(KV_STEADY, run::waitSteadily);
    // A physical compaction returns only after the leader has removed the history.
    var compaction = new Compaction(cluster.revision());
    LoadShape leader = leader(1);
    measure(KV_COMPACTION, () -> run.call("the compaction", compaction, leader, 1));
    if (run.includes(KV_SNAPSHOT)) {
      measureSnapshot();
    }
  }

  private LoadShape leader(int clients) throws InterruptedException {
    return new LoadShape(List.of(cluster.endpoint(cluster.leader())), 1, clients);
  }

  private void measure(LatencyPhase phase, Work work) throws IOException, InterruptedException {
    if (run.includes(phase)) {
      List<File> before = awaitSnapshots();
      Map<Metric, Number> values = run.measure(phase, load::during, work);
      run.record(phase, values, snapshotsSince(before), 0);
    }
  }

  private void measureSnapshot() throws IOException, InterruptedException {
    List<File> before = awaitSnapshots();
    Map<Metric, Number> values =
        run.measure(
            KV_SNAPSHOT,
            load::during,
            () -> {
              padLogUntilSnapshot(before);
              awaitSnapshots();
              snapshotNanos = System.nanoTime() - lastPaddingNanos;
            });
    values.put(Metric.WORK_SECONDS, snapshotNanos / 1e9);
    run.record(KV_SNAPSHOT, values, snapshotsSince(before), NODES);
  }

  /**
   * No request starts a Raft snapshot, so the log grows in small steps until the leader starts one.
   * etcd waits for a number of entries, and a large Trimaran store for a number of bytes. Only the
   * latencies from the last step onward count.
   */
  private void padLogUntilSnapshot(List<File> before) throws IOException, InterruptedException {
    Path leader = cluster.dataDirectory(cluster.leader());
    Workload padding = padding(isEtcd ? 1 : 256 << 10);
    LoadShape shape = leader(isEtcd ? 64 : 1);
    group.await(
        "the leader has started a snapshot",
        LatencyRun.TIMEOUT,
        Duration.ZERO,
        () -> {
          load.discardLatencies();
          lastPaddingNanos = System.nanoTime();
          run.call("padding the log", padding, shape, isEtcd ? 1_024 : 32);
          Thread.sleep(SNAPSHOT_START_DELAY);
          return !DataFiles.find(leader, UNFINISHED_SNAPSHOT).isEmpty()
              || !before.containsAll(DataFiles.find(leader, SNAPSHOT));
        });
  }

  /** Returns a transaction that is logged, but changes nothing, because its condition is false. */
  private static Workload padding(int bytes) {
    ByteString key = ByteString.copyFromUtf8("padding");
    var put = PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(new byte[bytes]));
    byte[] request =
        TxnRequest.newBuilder()
            .addCompare(Compare.newBuilder().setKey(key).setVersion(1))
            .addSuccess(RequestOp.newBuilder().setRequestPut(put))
            .build()
            .toByteArray();
    return new UnaryCalls(TXN, out -> out.writeBytes(request));
  }

  /** Returns transactions that write the keys in ascending order. */
  private Workload batches() {
    Puts puts = Puts.inOrder(keys, VALUE_BYTES);
    ByteBuf put = Unpooled.buffer();
    ByteBuf operation = Unpooled.buffer();
    return new UnaryCalls(
        TXN,
        out -> {
          for (int i = 0; i < PUTS_PER_BATCH; i++) {
            puts.write(put.clear(), 0);
            put.skipBytes(GrpcMessage.PREFIX_BYTES);
            Protobuf.bytes(operation.clear(), RequestOp.REQUEST_PUT_FIELD_NUMBER, put);
            Protobuf.bytes(out, TxnRequest.SUCCESS_FIELD_NUMBER, operation);
          }
        });
  }

  /** Waits until no node writes a snapshot, and returns the snapshots of all nodes. */
  private List<File> awaitSnapshots() throws InterruptedException {
    group.await(
        "the snapshots have ended",
        LatencyRun.TIMEOUT,
        () -> DataFiles.find(group.directory(), UNFINISHED_SNAPSHOT).isEmpty());
    return DataFiles.find(group.directory(), SNAPSHOT);
  }

  private long snapshotsSince(List<File> before) throws InterruptedException {
    return awaitSnapshots().stream().filter(file -> !before.contains(file)).count();
  }
}
