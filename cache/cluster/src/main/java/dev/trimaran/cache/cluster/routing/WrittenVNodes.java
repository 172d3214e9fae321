package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.core.protocol.session.Consistency;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The virtual nodes that one client has written to, for {@code WAIT}.
 *
 * <p>A failover can lose a write that was acknowledged with consistency {@code ONE}. The new
 * primary's replicas then prove nothing about that write, so the next {@code WAIT} reports 0.
 */
final class WrittenVNodes {

  private final Peers peers;
  private final int count;
  private final BitSet written = new BitSet();

  /**
   * By virtual node, the epoch of the oldest write that may exist only on the primary, or 0 if
   * there is no such write. Null until the client makes such a write.
   */
  private int @Nullable [] unconfirmedEpochs;

  WrittenVNodes(Peers peers, int vnodes) {
    this.peers = peers;
    count = vnodes;
  }

  void add(int vnode, Consistency.Level level) {
    written.set(vnode);
    if (level == Consistency.Level.ONE) {
      if (unconfirmedEpochs == null) {
        unconfirmedEpochs = new int[count];
      }
      if (unconfirmedEpochs[vnode] == 0) {
        unconfirmedEpochs[vnode] = peers.table().row(vnode).epoch();
      }
    }
  }

  IntStream stream() {
    return written.stream();
  }

  /** Returns whether a failover may have lost a write that no {@code WAIT} has confirmed. */
  boolean mayBeLost() {
    int[] epochs = unconfirmedEpochs;
    return epochs != null && stream().anyMatch(vnode -> isOld(epochs, vnode));
  }

  private boolean isOld(int[] epochs, int vnode) {
    return epochs[vnode] != 0 && epochs[vnode] != peers.table().row(vnode).epoch();
  }

  /** Returns the reply to {@code WAIT}, given the lowest count that the primaries reported. */
  long confirm(long replicas) {
    int[] epochs = unconfirmedEpochs;
    if (epochs == null || peers.rules().has(ClusterBug.WAIT_IGNORES_FAILOVER)) {
      return replicas;
    }
    boolean mayBeLost = false;
    for (int vnode = written.nextSetBit(0); vnode >= 0; vnode = written.nextSetBit(vnode + 1)) {
      boolean isOld = isOld(epochs, vnode);
      mayBeLost |= isOld;
      if (isOld || replicas > 0) {
        epochs[vnode] = 0;
      }
    }
    return mayBeLost ? 0 : replicas;
  }
}
