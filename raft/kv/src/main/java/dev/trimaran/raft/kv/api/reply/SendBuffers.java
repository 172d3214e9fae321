package dev.trimaran.raft.kv.api.reply;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.kv.txn.ResultBudget;

/**
 * The off-heap memory for messages that clients have not read yet. A node that runs out of off-heap
 * memory can no longer send messages to its peers.
 *
 * <p>The store can be larger than this memory, and etcd's protocol returns a range in one message.
 * One such message may therefore exceed the limit while the memory is otherwise nearly unused.
 */
public final class SendBuffers {

  /** A call with nothing unsent may always send a message of this size. */
  static final int FREE_BYTES = 4 << 10;

  private final MemoryAccount account;
  private final MemoryPool pool;
  private final long plannedBytes;
  private final long maxMessageBytes;

  /** The reservation that has last exceeded the limit. */
  private volatile Reservation overdraft;

  SendBuffers(MemoryAccount account) {
    this.account = account;
    this.pool = account.pool(Purpose.SEND_BUFFERS);
    this.plannedBytes = account.plan().directBytes();
    this.maxMessageBytes = ResultBudget.maxMessageBytes(account.plan());
    this.overdraft = pool.newReservation();
  }

  public long maxMessageBytes() {
    return maxMessageBytes;
  }

  MemoryPool pool() {
    return pool;
  }

  /** Returns whether {@link #tryReserve} would succeed now. */
  boolean hasRoom(long bytes) {
    return pool.fits(bytes) || mayOverdraw(bytes);
  }

  boolean tryReserve(Reservation reservation, long bytes) {
    return reservation.tryReserve(bytes) || tryOverdraw(reservation, bytes);
  }

  private synchronized boolean tryOverdraw(Reservation reservation, long bytes) {
    if (!mayOverdraw(bytes)) {
      return false;
    }
    reservation.add(bytes);
    if (bytes > Part.OVERSIZED_REPLY.of(plannedBytes)) {
      overdraft = reservation;
    }
    return true;
  }

  /** Ordinary messages keep a part of the memory while an oversized message is being sent. */
  private boolean mayOverdraw(long bytes) {
    long used = account.usedBytes(Purpose.Kind.DIRECT);
    return bytes > Part.OVERSIZED_REPLY.of(plannedBytes)
        ? bytes <= maxMessageBytes && used <= Part.BESIDE_OVERSIZED_REPLY.of(plannedBytes)
        : used - overdraft.bytes() + bytes <= Part.BESIDE_OVERSIZED_REPLY.of(plannedBytes);
  }
}
