package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.commands.stream.RelativeIds;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.packed.View;

/**
 * The rules for {@code XREAD BLOCK ... $}, in which {@code $} means the ID that was last in the
 * stream when the request first ran. If a new primary evaluated {@code $} again, the reader would
 * silently skip the entries added in between.
 *
 * <ol>
 *   <li>The primary that first runs the request replaces each {@code $} with an ID, and reports the
 *       result to the node that holds the connection. That node sends only the result again.
 *   <li>The IDs count only after a quorum has the primary's writes up to that moment. Otherwise, an
 *       ID could belong to an entry that the failover loses, and the new primary could accept
 *       entries with lower IDs.
 *   <li>A request that may have run, and whose IDs are not known, ends with {@link #LOST}.
 *   <li>A resolved request is forwarded even on the cluster port. After {@code MOVED} or {@code
 *       CLUSTERDOWN}, a cluster client would send {@code $} again without telling the application.
 *   <li>A request that arrived before the primary's epoch began, and first runs after one of its
 *       streams has changed in that epoch, ends with {@link #LOST}. A write that was sent later has
 *       overtaken it while both waited for the new primary.
 * </ol>
 */
final class StreamPositions {

  static final CommandException LOST =
      new CommandException(
          "UNBLOCKED the stream's primary failed or changed, and entries may have been added since"
              + " this XREAD began; read again from the last ID that you received instead of '$'");

  private final Peers peers;
  private final ShardStore store;

  /** By shard, the current epoch and the time at which this node learned of it. */
  private final int[] epochs;

  private final long[] epochSinceMs;

  StreamPositions(Peers peers, ShardStore store) {
    this.peers = peers;
    this.store = store;
    epochs = new int[Slots.SHARDED];
    epochSinceMs = new long[epochs.length];
  }

  void tableChanged() {
    for (int shard = 0; shard < peers.table().rows().size(); shard++) {
      int epoch = peers.table().row(shard).epoch();
      if (epochs[shard] != epoch) {
        epochs[shard] = epoch;
        epochSinceMs[shard] = peers.now();
      }
    }
  }

  /** Returns whether a request with {@code $} is running too late; see rule 5. */
  boolean isOvertaken(PendingRequest pending, CommandSpec spec, Arguments request, int database) {
    int shard = pending.shard();
    return pending.sinceMs() < epochSinceMs[shard]
        && KeyPositions.of(spec, request).stream()
            .mapToLong(key -> store.version(database, new View().of(request, key.index())))
            .anyMatch(version -> Version.epoch(version) == epochs[shard]);
  }

  /** Returns whether a request is a blocking {@code XREAD} that contains {@code $}. */
  static boolean isRelative(CommandSpec spec, Arguments request) {
    return spec.is(Flag.BLOCKING) && RelativeIds.occurIn(spec, request);
  }
}
