package dev.trimaran.cache.node.shell;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.Effect;
import dev.trimaran.cache.cluster.model.ReplicationMemory;
import dev.trimaran.cache.node.listener.HeapShare;
import dev.trimaran.cache.node.persistence.WriteBuffers;
import java.util.function.LongSupplier;

/** Counts a cluster node's backlog, links and waiting frames in the node's memory account. */
final class ClusterMemory implements ReplicationMemory {

  /** Sizes are published in steps, so that small requests do not touch the account. */
  private static final long STEP_BYTES = 64 << 10;

  /** The maximum size of the acknowledgements that wait for the log. Later probes repeat them. */
  private static final long MAX_WAITING_BYTES = 1 << 20;

  /** The heap that a waiting frame uses in addition to its data. */
  private static final int FRAME_OVERHEAD_BYTES = 256;

  private final HeapShare heap;
  private final MemoryPool pool;
  private final Reservation reservation;
  private final LongSupplier bufferedBytes;
  private long waitingBytes;

  ClusterMemory(HeapShare heap, LongSupplier bufferedBytes) {
    this.heap = heap;
    this.bufferedBytes = bufferedBytes;
    pool = heap.account().pool(Purpose.CACHE_REPLICATION);
    reservation = pool.newReservation();
  }

  @Override
  public long budgetBytes() {
    return WriteBuffers.budgetBytes(heap.account());
  }

  @Override
  public long freeBytes() {
    heap.publish();
    publish();
    return pool.availableBytes();
  }

  /** Returns whether a frame may wait for the log. The links count and limit all other kinds. */
  boolean mayWait(Effect.Send frame) {
    return frame.channel() != Bus.Channel.ACKNOWLEDGEMENTS || waitingBytes < MAX_WAITING_BYTES;
  }

  void startWaiting(Effect.Send frame) {
    waitingBytes += bytes(frame);
  }

  void endWaiting(Effect.Send frame) {
    waitingBytes -= bytes(frame);
  }

  private static int bytes(Effect.Send frame) {
    return frame.channel() == Bus.Channel.ACKNOWLEDGEMENTS
        ? frame.frame().length + FRAME_OVERHEAD_BYTES
        : 0;
  }

  void publish() {
    reservation.set((bufferedBytes.getAsLong() + waitingBytes) / STEP_BYTES * STEP_BYTES);
  }

  void close() {
    reservation.close();
  }
}
