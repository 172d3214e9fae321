package dev.trimaran.events.node.repair;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.node.machine.EventMachine;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.storage.SegmentRefill;
import dev.trimaran.raft.node.RaftNode;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rebuilds corrupt index segments one at a time while the node is running. */
public final class IndexRepair {

  private static final Logger LOG = LoggerFactory.getLogger(IndexRepair.class);

  private final RaftNode raft;
  private final EventIndex index;
  private final Supplier<EventState> emptyState;
  private final ReentrantLock repairLock = new ReentrantLock();

  /** The segments whose repair is running or waiting for the lock. */
  private final Set<Long> scheduled = ConcurrentHashMap.newKeySet();

  private IndexRepair(RaftNode raft, EventIndex index, Supplier<EventState> emptyState) {
    this.raft = raft;
    this.index = index;
    this.emptyState = emptyState;
  }

  /**
   * Registers a listener that rebuilds each segment that is found to be corrupt.
   *
   * @param emptyState creates an empty state with the same configuration as the node's main state
   *     machine
   */
  public static void start(RaftNode raft, EventIndex index, Supplier<EventState> emptyState) {
    index.onDamage(new IndexRepair(raft, index, emptyState)::schedule);
  }

  private void schedule(long first) {
    if (!scheduled.add(first)) {
      return;
    }
    Thread.ofVirtual()
        .name("index repair")
        .start(() -> {
          repairLock.lock();
          try {
            repair(first);
          } finally {
            scheduled.remove(first);
            repairLock.unlock();
          }
        });
  }

  private void repair(long first) {
    LOG.warn(
        "rebuilding the index segment at position {} from the log; reads that need it will fail"
            + " until it is rebuilt",
        first);
    SegmentRefill refill = index.refill(first);
    MemoryAccount account = index.tables().account();
    MemoryPool pool = account.pool(Purpose.EVENT_CALLS);
    try (Reservation secondState = pool.newReservation()) {
      if (!secondState.tryReserve(account.pool(Purpose.EVENT_DATA).usedBytes())) {
        throw new IOException(
            "the repair needs a second copy of the tables, but " + pool.describeLimit());
      }
      raft.replay(new EventMachine(emptyState, refill, TableMemory.standalone()), refill::isFull);
      refill.finish();
      LOG.info("rebuilt the index segment at position {}", first);
    } catch (IOException | RuntimeException e) {
      LOG.error(
          "cannot rebuild the index segment at position {} until the next scrub or restart: {}",
          first,
          e.getMessage());
    }
  }
}
