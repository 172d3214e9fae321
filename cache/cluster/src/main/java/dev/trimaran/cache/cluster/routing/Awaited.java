package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.core.protocol.session.Consistency;
import org.jspecify.annotations.Nullable;

/**
 * The condition of a reply: all that it rests on is on enough members, and for a read with QUORUM a
 * quorum has confirmed the primary since.
 *
 * @param level of a write; null for a read, which waits for a quorum whatever {@code min-copies} is
 * @param round the stamp that a quorum must answer; 0 for none
 */
record Awaited(
    Peers peers,
    Primary primary,
    long version,
    Consistency.@Nullable Level level,
    long round,
    long sinceMs)
    implements PendingRequest.Condition {

  boolean holds() {
    return (level == null ? primary.committed() >= version : primary.has(version, level))
        && primary.isConfirmed(round);
  }

  @Override
  public boolean isMet(PendingRequest request) {
    if (holds()) {
      request.state = PendingRequest.State.DONE;
    } else if (primary.hasEnded() && !request.writes) {
      request.comeBack();
    } else if (primary.hasEnded() || peers.now() - sinceMs >= peers.rules().patienceMs()) {
      request.fail(request.writes ? ClusterErrors.UNSURE : ClusterErrors.DOWN);
    }
    return request.state != PendingRequest.State.AWAITING;
  }
}
