package dev.trimaran.raft.node.driver;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.requests.Proposals;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the in-memory log of one group near a target size, which follows the free memory in the
 * node's account. This class runs on the driver's loop.
 *
 * <ol>
 *   <li>When the applied entries exceed the target, a snapshot is due, whatever the policy says.
 *   <li>While the committed entries exceed the target by half, or the uncommitted entries exceed
 *       half of the target, the leader accepts only small proposals. At twice the target, and at
 *       the target, it accepts none. The proposers retry until their timeout. For a log that is
 *       never compacted, see {@link DelayedProposals}.
 *   <li>While the committed entries exceed twice the target, a follower ignores new entries, and
 *       the leader sends them again. Uncommitted entries do not count, because committing them may
 *       need one more entry (Raft paper, section 5.4.2).
 * </ol>
 *
 * <p>Each rule waits only for work that needs no new entry, and then admits an entry of any size.
 */
final class LogMemory implements AutoCloseable {

  /** Proposals, divided by rule 2. */
  record Admitted(List<Proposal> accepted, List<Long> refusedIds) {}

  private final MemoryAccount account;
  private final MemoryPool pool;
  private final Reservation reservation;
  private final LogSizes sizes = new LogSizes();
  private long targetBytes;

  LogMemory(MemoryAccount account, List<Entry> restored) {
    this.account = account;
    pool = account.pool(Purpose.RAFT);
    reservation = pool.newReservation();
    sizes.append(restored);
    updateTarget(false);
  }

  void appended(List<Entry> entries) {
    sizes.append(entries);
  }

  /** Follows the core's compactions, and counts the log and the write buffer in the account. */
  void update(View view, long bufferBytes) {
    sizes.retain(view.firstIndex(), view.lastIndex());
    reservation.set(sizes.bytes() + bufferBytes);
  }

  /** The minimum keeps snapshots infrequent while clients hold all other memory. */
  void updateTarget(boolean isSendingSnapshot) {
    Part part = isSendingSnapshot ? Part.RAFT_LOG_FOR_FOLLOWER : Part.RAFT_LOG;
    long minimum = Part.MIN_RAFT_LOG.of(account.limitBytes(Purpose.Kind.WORK));
    targetBytes = Math.max(minimum, part.of(reservation.bytes() + pool.availableBytes()));
  }

  boolean needsSnapshot(View view) {
    return sizes.bytesUpTo(view.applied()) > targetBytes;
  }

  /** Returns the first entry that may stay in memory after a snapshot, for lagging followers. */
  long retainFrom(long snapshotIndex) {
    return sizes.firstWithin(snapshotIndex, targetBytes / 3);
  }

  boolean acceptsProposals(View view) {
    return excessBytes(view) <= targetBytes / 2;
  }

  private long excessBytes(View view) {
    long committed = sizes.bytesUpTo(view.committed());
    return Math.max(committed - targetBytes, sizes.bytes() - committed);
  }

  Admitted admitSmall(View view, List<Proposal> proposals) {
    long excess = excessBytes(view);
    var admitted = new Admitted(new ArrayList<>(), new ArrayList<>());
    for (Proposal proposal : proposals) {
      if (excess <= targetBytes && proposal.data().length <= Proposals.SMALL_COMMAND_BYTES) {
        admitted.accepted.add(proposal);
      } else {
        pool.countDenial();
        admitted.refusedIds.add(proposal.id());
      }
    }
    return admitted;
  }

  boolean acceptsEntries(View view) {
    return sizes.bytesUpTo(view.committed()) <= 2 * targetBytes;
  }

  @Override
  public void close() {
    reservation.close();
  }
}
