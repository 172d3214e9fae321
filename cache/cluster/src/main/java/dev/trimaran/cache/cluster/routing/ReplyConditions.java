package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.replication.Primaries;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.packed.View;

/**
 * Determines how far replication must get before a reply may be sent.
 *
 * <ol>
 *   <li>A reply waits for every write that it may reveal. Otherwise, a client could see a value
 *       that a failover then loses. This includes the reply to a write that changed nothing.
 *   <li>A read that accesses only its named keys waits only for the writes to those keys.
 *   <li>A read with consistency {@code QUORUM} also waits for a quorum to confirm the primary.
 *       Otherwise, a primary that has been replaced could return stale data.
 * </ol>
 */
final class ReplyConditions {

  private final Peers peers;
  private final Primaries primaries;
  private final ShardStore store;
  private final View key = new View();

  ReplyConditions(Peers peers, Primaries primaries, ShardStore store) {
    this.peers = peers;
    this.primaries = primaries;
    this.store = store;
  }

  /**
   * Returns the condition for the reply to a request that has just run.
   *
   * @param before the primary's last version before the request ran
   */
  Awaited ofReply(
      RoutedClient client,
      Primary primary,
      CommandSpec spec,
      Arguments request,
      boolean writes,
      long before) {
    int database = client.client.session().database();
    Consistency levels = client.consistency();
    boolean readsNamedKeys =
        !writes
            && spec.is(Flag.READONLY)
            && !spec.runsScript()
            && !spec.keys().isEmpty()
            && !spec.name().equals("sort_ro");
    boolean changed = primary.last() != before;
    long version = primary.last();
    if (readsNamedKeys && !changed && primary.committed() < version) {
      version = latestVersion(primary, spec, request, database);
    } else if (writes && !changed && peers.rules().has(ClusterBug.NO_CHANGE_DOES_NOT_WAIT)) {
      version = 0;
    }
    // A write that changed nothing counts as a read.
    boolean needsRound = levels.read() == Consistency.Level.QUORUM && !(writes && changed);
    if (needsRound && readsNamedKeys) {
      primaries.verify(primary, database, key.of(request, KeyPositions.first(spec, request)));
    }
    long round = needsRound ? primaries.round(primary) : 0;
    // A node that cannot write has rejected the write, and the error must not wait for its log.
    boolean confirmsWrite = writes && primary.storage().diskState() == DiskState.WRITABLE;
    return new Awaited(
        peers, primary, version, confirmsWrite ? levels.write() : null, round, peers.now());
  }

  /** Returns the condition under which a stream's current last ID is valid on a later primary. */
  Awaited ofPosition(RoutedClient client, Primary primary) {
    if (peers.rules().has(ClusterBug.POSITION_BEFORE_QUORUM)) {
      return new Awaited(peers, primary, 0, null, 0, peers.now());
    }
    boolean needsRound = client.consistency().read() == Consistency.Level.QUORUM;
    long round = needsRound ? primaries.round(primary) : 0;
    return new Awaited(peers, primary, primary.last(), null, round, peers.now());
  }

  /** Returns the highest version of the keys that a read names. */
  private long latestVersion(Primary primary, CommandSpec spec, Arguments request, int database) {
    if (KeyPositions.hasSingleKey(spec)) {
      return version(primary, database, key.of(request, KeyPositions.first(spec, request)));
    }
    long latest = 0;
    for (KeyArgument each : KeyPositions.of(spec, request)) {
      latest = Math.max(latest, version(primary, database, key.of(request, each.index())));
    }
    return latest;
  }

  /** The absence of a key depends on the most recent removal of any key. */
  private long version(Primary primary, int database, View name) {
    long version = store.version(database, name);
    return version == 0 ? primary.lastRemoval() : Math.min(version, primary.last());
  }
}
