package dev.trimaran.raft.kv.machine;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.txn.Outcome;
import dev.trimaran.raft.kv.txn.ResultBudget;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * Limits the memory of the responses to writes. Every member computes each response, and Raft keeps
 * it until the proposer's next command, which may never come. Only the proposer needs the response,
 * right after its batch has been applied.
 *
 * <p>A response is not part of the store's state, so members may discard different responses. A
 * response of an earlier batch is discarded when its memory is needed, when it may keep many
 * compacted versions alive, and after {@link #KEPT_TICKS} ticks without a new response.
 */
final class LargeResults {

  private static final int KEPT_TICKS = 15;

  /** The reference is weak, because Raft usually drops the result first. */
  private record Entry(
      WeakReference<KvResult> result, Reservation memory, long bytes, long freedBytes) {}

  private final MvccStore store;
  private final MemoryPool pool;
  private final long maxMessageBytes;

  /** The responses may take this much even if the account is exhausted. */
  private final long guaranteedBytes;

  private final LongPredicate reserve = this::reserve;

  /** Oldest first. The first {@link #earlier} entries belong to earlier batches. */
  private final Deque<Entry> entries = new ArrayDeque<>();

  private int earlier;
  private long entryBytes;
  private int idleTicks;

  /** The bytes reserved for the current command. Only the applying thread uses this field. */
  private long commandBytes;

  LargeResults(MvccStore store, MemoryAccount memory) {
    this.store = store;
    this.pool = memory.pool(Purpose.KV_CALLS);
    this.maxMessageBytes = ResultBudget.maxMessageBytes(memory.plan());
    this.guaranteedBytes = Part.KV_RESULTS.of(memory.plan().workBytes());
  }

  /** Applies a write, and returns its result, which has no response if that did not fit. */
  KvResult apply(byte kind, Function<ResultBudget, Outcome> write) {
    var budget = new ResultBudget(reserve, maxMessageBytes);
    Outcome outcome = write.apply(budget);
    if (Math.max(budget.heapBytes(), budget.encodedBytes()) <= ResultBudget.FREE_BYTES) {
      return new KvResult(kind, outcome, null);
    }
    pool.release(commandBytes);
    commandBytes = 0;
    Reservation memory = pool.newReservation();
    if (budget.isExceeded()) {
      // The response lacks keys, and must never be returned.
      return new KvResult(kind, new Outcome(outcome.revision(), null, outcome.error()), memory);
    }
    var result = new KvResult(kind, outcome, memory);
    memory.add(budget.heapBytes());
    add(new Entry(new WeakReference<>(result), memory, memory.bytes(), store.freedBytes()));
    return result;
  }

  private synchronized void add(Entry entry) {
    entries.add(entry);
    entryBytes += entry.bytes();
    idleTicks = 0;
  }

  private synchronized boolean reserve(long bytes) {
    while (!pool.tryReserve(bytes)) {
      if (entryBytes + commandBytes + bytes <= guaranteedBytes) {
        pool.add(bytes);
        break;
      }
      if (earlier == 0) {
        return false;
      }
      discardOldest();
    }
    commandBytes += bytes;
    return true;
  }

  synchronized void batchApplied() {
    long maxBytes = guaranteedBytes / 2;
    while (earlier > 0
        && (entryBytes > maxBytes
            || store.freedBytes() - entries.getFirst().freedBytes() > maxBytes)) {
      discardOldest();
    }
    if (earlier < entries.size()) {
      earlier = entries.size();
      idleTicks = 0;
    }
  }

  synchronized void tick() {
    idleTicks = Math.min(KEPT_TICKS, idleTicks + 1);
    while (earlier > 0 && idleTicks == KEPT_TICKS) {
      discardOldest();
    }
  }

  private void discardOldest() {
    Entry entry = entries.removeFirst();
    earlier--;
    entryBytes -= entry.bytes();
    entry.memory().close();
    KvResult result = entry.result().get();
    if (result != null) {
      result.discardIfLarge();
    }
  }
}
