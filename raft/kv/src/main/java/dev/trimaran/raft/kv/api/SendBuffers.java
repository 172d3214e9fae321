package dev.trimaran.raft.kv.api;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.kv.txn.ResultBudget;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The off-heap memory for messages that clients have not read yet. A node that runs out of off-heap
 * memory can no longer send messages to its peers.
 *
 * <p>The store can be larger than this memory, and etcd's protocol returns a range in one message.
 * One such message may therefore exceed the limit while the memory is otherwise nearly unused.
 */
final class SendBuffers {

  /** A call with nothing unsent may always send a message of this size. */
  static final int FREE_BYTES = 4 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(SendBuffers.class);

  private final MemoryAccount account;
  private final MemoryPool pool;
  private final long plannedBytes;
  private final long maxMessageBytes;
  private final Queue<Runnable> waiters = new ConcurrentLinkedQueue<>();
  private final BackgroundTask notifier = new BackgroundTask(this::notifyWaiters);

  /** The reservation that has last exceeded the limit. */
  private volatile Reservation overdraft;

  SendBuffers(MemoryAccount account) {
    this.account = account;
    this.pool = account.pool(Purpose.SEND_BUFFERS);
    this.plannedBytes = account.plan().directBytes();
    this.maxMessageBytes = ResultBudget.maxMessageBytes(account.plan());
    this.overdraft = pool.newReservation();
  }

  long maxMessageBytes() {
    return maxMessageBytes;
  }

  MemoryPool pool() {
    return pool;
  }

  /** Returns whether {@link #tryReserve} would succeed now. */
  boolean hasRoom(long bytes) {
    if (bytes <= pool.availableBytes() || mayOverdraw(bytes)) {
      return true;
    }
    try (Reservation trial = pool.newReservation()) {
      return trial.tryReserve(bytes);
    }
  }

  boolean tryReserve(Reservation reservation, long bytes) {
    return reservation.tryReserve(bytes) || tryOverdraw(reservation, bytes);
  }

  private synchronized boolean tryOverdraw(Reservation reservation, long bytes) {
    if (!mayOverdraw(bytes)) {
      return false;
    }
    reservation.add(bytes);
    if (bytes > plannedBytes / 2) {
      overdraft = reservation;
    }
    return true;
  }

  /** Ordinary messages keep a part of the memory while an oversized message is being sent. */
  private boolean mayOverdraw(long bytes) {
    long used = account.usedBytes(Purpose.Kind.DIRECT);
    return bytes > plannedBytes / 2
        ? bytes <= maxMessageBytes && used <= plannedBytes / 8
        : used - overdraft.bytes() + bytes <= plannedBytes / 8;
  }

  /** Runs {@code retry} once, on another thread, after the next call of {@link #wake}. */
  void await(Runnable retry) {
    waiters.add(retry);
  }

  /** Called after each release, and periodically, because other roles release this memory too. */
  void wake() {
    if (!waiters.isEmpty()) {
      notifier.wake();
    }
  }

  private boolean notifyWaiters() {
    for (int remaining = waiters.size(); remaining > 0; remaining--) {
      try {
        waiters.remove().run();
      } catch (RuntimeException e) {
        LOG.error("could not send a response that had waited for memory", e);
      }
    }
    return false;
  }
}
