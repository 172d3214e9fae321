package dev.trimaran.raft.node.driver;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Proposal;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * The proposals that wait at the leader for room in a log that is never compacted. Writers pipeline
 * their appends to such a log, and a rejected proposal would be overtaken before its retry.
 */
final class DelayedProposals implements AutoCloseable {

  private static final int PROPOSAL_OVERHEAD_BYTES = 128;

  private record Delayed(Input input, long bytes, long deadlineNanos) {}

  private final Queue<Delayed> queue = new ArrayDeque<>();
  private final Reservation reservation;

  DelayedProposals(MemoryPool pool) {
    reservation = pool.newReservation();
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /** Queues the input that carries the proposals, or returns false if they do not fit. */
  boolean offer(Input input, List<Proposal> proposals, long deadlineNanos) {
    long bytes = 0;
    if (input instanceof Input.Received) { // this node's own proposals have a reservation
      for (Proposal proposal : proposals) {
        bytes += HeapSizes.ofArray(proposal.data().length) + PROPOSAL_OVERHEAD_BYTES;
      }
    }
    if (!reservation.tryReserve(bytes)) {
      return false;
    }
    queue.add(new Delayed(input, bytes, deadlineNanos));
    return true;
  }

  Input remove() {
    Delayed first = queue.remove();
    reservation.release(first.bytes);
    return first.input;
  }

  /** Discards the proposals for which nobody waits any longer. */
  void expire(long nowNanos) {
    while (!queue.isEmpty() && nowNanos - queue.element().deadlineNanos >= 0) {
      remove();
    }
  }

  @Override
  public void close() {
    reservation.close();
  }
}
