package dev.trimaran.cache.cluster.replication;

import static dev.trimaran.cache.cluster.replication.Holdings.OWN_DATA;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.VNodeStore;
import java.util.function.Consumer;

/** Loads a node's replicas from its files, which may have been written outside the cluster. */
public final class ReplicaLoader {

  private final Holdings holdings;
  private final Wire record = new Wire();
  private boolean areOwn;
  private int theirVnodes = 1;

  ReplicaLoader(Holdings holdings) {
    this.holdings = holdings;
  }

  /** Applies a stored record, or a request that a node alone has stored. */
  void replay(long clusterId, long timeMs, int database, Arguments request) {
    WireReader stored = StoredRecords.of(request);
    if (stored != null) {
      replay(clusterId, stored);
    } else if (!areOwn
        || clusterId == 0) { // Else it is a library, and the table has the present ones.
      Wire effects = record.clear().request(database, request);
      holdings.effects(
          new WireReader(effects.array(), 0, effects.length()), VNodeStore.OWNED, OWN_DATA, timeMs);
    }
  }

  /** Records of another cluster give data of this node's own. */
  private void replay(long clusterId, WireReader stored) {
    WireReader in = new WireReader(stored.array(), stored.offset(), stored.length());
    int kind = in.small();
    int vnode = in.small();
    if (kind == StreamMessages.CLUSTER) {
      areOwn = in.fixed() == clusterId;
      theirVnodes = in.small();
      Checks.argument(
          !areOwn || theirVnodes == holdings.all().size(),
          "the directory has "
              + theirVnodes
              + " virtual nodes: start with --cache-vnodes "
              + theirVnodes);
      if (areOwn) {
        adoptOwnData();
      }
    } else if (areOwn) {
      holdings.apply(stored);
    } else if (kind == StreamMessages.ENTRY) {
      in.fixed();
      holdings.effects(in, VNodeStore.OWNED, OWN_DATA, 0);
    } else if (kind == StreamMessages.UNIT || kind == StreamMessages.DROP) {
      replayForeign(kind, vnode, in);
    }
  }

  private void replayForeign(int kind, int vnode, WireReader in) {
    Checks.argument(
        theirVnodes == holdings.all().size(),
        "the append-only log was written by a cluster with "
            + theirVnodes
            + " virtual nodes; restore from a snapshot of that cluster instead");
    if (kind == StreamMessages.DROP) {
      holdings.store.clear(vnode);
    } else {
      in.fixed();
      in.fixed();
      holdings.effects(in, vnode, OWN_DATA, in.number());
    }
  }

  /** Whether it has entries that no cluster has given it. */
  public boolean hasOwnData() {
    return holdings.store.count() > 0
        && holdings.all().stream().allMatch(holding -> holding.last <= OWN_DATA);
  }

  /** Such entries are a whole copy of all virtual nodes, from before the first epoch. */
  public void adoptOwnData() {
    if (hasOwnData()) {
      for (Holding holding : holdings.all()) {
        holding.whole = true;
        holding.last = OWN_DATA;
      }
    }
  }

  /** Writes the first records of a snapshot during a restore. Returns false at other times. */
  boolean describeBackup(Consumer<Wire> records) {
    return false;
  }
}
