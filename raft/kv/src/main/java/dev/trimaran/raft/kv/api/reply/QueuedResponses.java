package dev.trimaran.raft.kv.api.reply;

import com.google.protobuf.Message;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.kv.machine.KvReader;
import java.lang.ref.WeakReference;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/**
 * Counts the compacted versions that unread responses keep alive. Plain frames and the JSON gateway
 * encode a response only as the socket drains, and until then it refers to the store's values.
 *
 * <p>This memory cannot be denied. Counting it slows down the writes that would refill the store,
 * and makes the transports disconnect the clients that have stopped reading.
 */
final class QueuedResponses {

  /** The reference is weak, because gRPC encodes a response at once and keeps nothing alive. */
  private record Queued(
      WeakReference<Message> response, long maxBytes, long freedBytes, BooleanSupplier isWritten) {}

  private final KvReader reader;
  private final Reservation memory;
  private final Queue<Queued> queued = new ConcurrentLinkedQueue<>();

  QueuedResponses(KvReader reader, MemoryPool pool) {
    this.reader = reader;
    this.memory = pool.newReservation();
  }

  /** Adds a response that refers to at most {@code maxBytes} of the store. */
  void add(Message response, long maxBytes, BooleanSupplier isWritten) {
    queued.add(
        new Queued(
            new WeakReference<>(response),
            Math.min(maxBytes, reader.sizeBytes()),
            reader.freedBytes(),
            isWritten));
  }

  /** Many responses can refer to the same version, which the store has freed only once. */
  void tick() {
    queued.removeIf(each -> each.response().refersTo(null) || each.isWritten().getAsBoolean());
    long sum = 0;
    long maxFreed = 0;
    for (Queued each : queued) {
      long freed = reader.freedBytes() - each.freedBytes();
      sum += Math.min(each.maxBytes(), freed);
      maxFreed = Math.max(maxFreed, freed);
    }
    memory.set(Math.min(sum, maxFreed));
  }
}
