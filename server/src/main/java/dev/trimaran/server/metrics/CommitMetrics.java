package dev.trimaran.server.metrics;

import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.node.StateMachine;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.InputStream;

/**
 * A {@link StateMachine} decorator that measures how long each batch of commands takes to apply.
 * etcd's alerts watch the commit to its database file. The store has no such file, so this metric
 * covers the corresponding step, which makes committed entries visible to readers.
 */
public final class CommitMetrics implements StateMachine, MultiCollector {

  private final StateMachine machine;
  private final Clock clock;
  private final DurationHistogram durations = DurationHistogram.doubling(1_000, 14);
  private boolean isInBatch;
  private long batchStartNanos;

  public CommitMetrics(StateMachine machine, Clock clock) {
    this.machine = machine;
    this.clock = clock;
  }

  @Override
  public MetricSnapshots collect() {
    Samples samples = new Samples("etcd_disk_");
    samples.histogram(
        "backend_commit_duration_seconds",
        "Time to apply a batch of committed entries to the store in memory, in seconds.",
        durations.buckets());
    return samples.all();
  }

  @Override
  public Result apply(long index, long term, byte[] command) {
    return applyInPlace(index, term, command, 0);
  }

  @Override
  public Result applyInPlace(long index, long term, byte[] entry, int offset) {
    if (!isInBatch) {
      isInBatch = true;
      batchStartNanos = clock.nanoTime();
    }
    return machine.applyInPlace(index, term, entry, offset);
  }

  @Override
  public void batchApplied(long index) {
    machine.batchApplied(index);
    if (isInBatch) {
      isInBatch = false;
      durations.add(clock.nanoTime() - batchStartNanos);
    }
  }

  @Override
  public Result decodeResult(byte[] encoded) {
    return machine.decodeResult(encoded);
  }

  @Override
  public Snapshot snapshot() {
    return machine.snapshot();
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    machine.restore(snapshot);
  }
}
