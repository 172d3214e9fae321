package dev.trimaran.cache.cluster.replication;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.VNodeStore;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * What this node has of all virtual nodes, and the records that change it. A record is applied
 * alike whether it comes from a primary or from the disk.
 */
public final class Holdings {

  /** The version of all entries that a node had before it came to this cluster. */
  public static final long OWN_DATA = Version.of(0, 1);

  final VNodeStore store;
  final Storage storage;
  final Backlog backlog;
  final ReplicationCounts counts = new ReplicationCounts();
  private final RoutedEngine engine;
  private final List<Holding> all;
  private final Arguments effect = new Arguments();
  private final Wire record = new Wire();
  private final EntryRequests requests = new EntryRequests();

  /** The version that the store gives to what changes now. */
  private long stamp = OWN_DATA;

  private boolean applying;

  /** The cluster that the directory belongs to; 0 for none. */
  private long clusterId;

  /** Whether the records that are being read belong to it; and the virtual nodes of theirs. */
  private boolean areOwn;

  private int theirVnodes = 1;

  public Holdings(VNodeStore store, RoutedEngine engine, Storage storage, long backlogBytes) {
    this.store = store;
    this.engine = engine;
    this.storage = storage;
    all = IntStream.range(0, store.slots().vnodes()).mapToObj(Holding::new).toList();
    backlog = new Backlog(backlogBytes, all.size());
  }

  public Holding of(int vnode) {
    return all.get(vnode);
  }

  List<Holding> all() {
    return all;
  }

  public ReplicationCounts counts() {
    return counts;
  }

  public long backlogBytes() {
    return backlog.bytes();
  }

  /** The version for the entries that change now. */
  public long stamp() {
    return stamp;
  }

  /** Whether the effect that is running is one of a record. */
  boolean isApplying() {
    return applying;
  }

  void stamp(long version) {
    stamp = version;
  }

  // Records of a primary.

  /**
   * Applies a record and logs it.
   *
   * @throws CommandException where an effect does not fit the entries
   */
  void take(WireReader message) {
    apply(new WireReader(message.array(), message.offset(), message.length()));
    storage.append(message.array(), message.offset(), message.length());
  }

  private void take(Wire made) {
    take(new WireReader(made.array(), 0, made.length()));
  }

  /** The copy is not whole from now on, and units follow this version. */
  void begin(Holding holding, long version) {
    take(record.clear().number(StreamMessages.BEGIN).number(holding.vnode).fixed(version));
  }

  void end(Holding holding) {
    take(record.clear().number(StreamMessages.END).number(holding.vnode));
  }

  void drop(Holding holding) {
    take(record.clear().number(StreamMessages.DROP).number(holding.vnode));
    storage.replaced();
  }

  /** Removes entries of a range. The log names their keys, because ranges depend on a secret. */
  void remove(Holding holding, int range, LongPredicate versions) {
    View key = new View();
    store.remove(
        holding.vnode,
        range,
        versions,
        (keys, place) -> {
          key.of(keys.keyArray(place), keys.keyOffset(place), keys.keyLength(place));
          EntrySlices.removal(
              record.clear().number(StreamMessages.ENTRY).number(holding.vnode),
              keys.number(),
              key);
          storage.append(record.array(), 0, record.length());
        });
    storage.replaced();
  }

  private void apply(WireReader in) {
    int kind = in.small();
    Holding holding = all.get(in.small());
    switch (kind) {
      case StreamMessages.UNIT -> {
        if (in.fixed() == holding.last) {
          long version = in.fixed();
          effects(in, holding.vnode, version, in.number());
          holding.last = version;
          backlog.add(in.array(), in.offset(), in.length());
        }
      }
      // At time 0 no deadline has passed.
      case StreamMessages.ENTRY -> effects(in, holding.vnode, in.fixed(), 0);
      case StreamMessages.BEGIN -> leaveHistory(holding, in.fixed());
      case StreamMessages.END -> holding.whole = true;
      case StreamMessages.DROP -> {
        store.clear(holding.vnode);
        leaveHistory(holding, 0);
      }
      default -> throw new CommandException("ERR unknown record kind " + kind);
    }
  }

  private void leaveHistory(Holding holding, long version) {
    holding.whole = false;
    holding.last = version;
    holding.interrupt();
    backlog.forget(holding.vnode);
  }

  /** Runs effects at the time of their primary, so a field or a claim fares as it did there. */
  private void effects(WireReader in, int vnode, long version, long timeMs) {
    stamp = version;
    store.scope(vnode, false);
    long now = store.overrideTime(timeMs);
    applying = true;
    try {
      while (in.hasMore()) {
        engine.apply(in.request(effect), effect);
      }
    } finally {
      applying = false;
      store.overrideTime(now);
      store.scope(VNodeStore.OWNED, false);
    }
  }

  // The disk.

  /** Sets the cluster that the directory has named; before its files are read. */
  public void belongsTo(long id) {
    clusterId = id;
  }

  /** Applies a stored record, or a request that a node alone has stored. */
  public void replay(long timeMs, int database, Arguments request) {
    WireReader stored = StoredRecords.of(request);
    if (stored != null) {
      replay(stored);
    } else if (!areOwn
        || clusterId == 0) { // Else it is a library, and the table has the present ones.
      Wire effects = record.clear().request(database, request);
      effects(
          new WireReader(effects.array(), 0, effects.length()), VNodeStore.OWNED, OWN_DATA, timeMs);
    }
  }

  /** Records of another cluster give data of this node's own. */
  private void replay(WireReader stored) {
    WireReader in = new WireReader(stored.array(), stored.offset(), stored.length());
    int kind = in.small();
    int vnode = in.small();
    if (kind == StreamMessages.CLUSTER) {
      areOwn = in.fixed() == clusterId;
      theirVnodes = in.small();
      Checks.argument(
          !areOwn || theirVnodes == all.size(),
          "the directory has "
              + theirVnodes
              + " virtual nodes: start with --cache-vnodes "
              + theirVnodes);
      if (areOwn) {
        adoptOwnData();
      }
    } else if (areOwn) {
      apply(stored);
    } else if (kind == StreamMessages.ENTRY) {
      in.fixed();
      effects(in, VNodeStore.OWNED, OWN_DATA, 0);
    } else if (kind == StreamMessages.UNIT || kind == StreamMessages.DROP) {
      replayForeign(kind, vnode, in);
    }
  }

  private void replayForeign(int kind, int vnode, WireReader in) {
    Checks.argument(
        theirVnodes == all.size(),
        "the append-only log was written by a cluster with "
            + theirVnodes
            + " virtual nodes; restore from a snapshot of that cluster instead");
    if (kind == StreamMessages.DROP) {
      store.clear(vnode);
    } else {
      in.fixed();
      in.fixed();
      effects(in, vnode, OWN_DATA, in.number());
    }
  }

  /** Whether it has entries that no cluster has given it. */
  public boolean hasOwnData() {
    return store.count() > 0 && all.stream().allMatch(holding -> holding.last <= OWN_DATA);
  }

  /** Such entries are a whole copy of all virtual nodes, from before the first epoch. */
  public void adoptOwnData() {
    if (hasOwnData()) {
      for (Holding holding : all) {
        holding.whole = true;
        holding.last = OWN_DATA;
      }
    }
  }

  /** Drops all that it has. */
  public void discard() {
    all.forEach(this::drop);
  }

  /** All records from now on belong to this cluster. */
  public void join(long id) {
    clusterId = id;
    Wire mark = cluster();
    storage.append(mark.array(), 0, mark.length());
  }

  private Wire cluster() {
    return record
        .clear()
        .number(StreamMessages.CLUSTER)
        .number(0)
        .fixed(clusterId)
        .number(all.size());
  }

  /**
   * Begins a snapshot: passes on its first records, and ends all resyncs into this node.
   *
   * @return by virtual node, the last version that belongs to the snapshot
   */
  public long[] beginSnapshot(Consumer<Wire> records) {
    records.accept(cluster());
    long[] moment = new long[all.size()];
    for (Holding holding : all) {
      holding.interrupt();
      moment[holding.vnode] = Math.max(holding.last, OWN_DATA);
      if (holding.last != 0) {
        records.accept(
            record.clear().number(StreamMessages.BEGIN).number(holding.vnode).fixed(holding.last));
      }
      if (holding.whole) {
        records.accept(record.clear().number(StreamMessages.END).number(holding.vnode));
      }
    }
    return moment;
  }

  public int vnode(Keyspace keys, long place) {
    return store.slots().vnode(keys.keyArray(place), keys.keyOffset(place), keys.keyLength(place));
  }

  /** The record of an entry, valid until the next call. */
  public Wire describe(Keyspace keys, long place) {
    record
        .clear()
        .number(StreamMessages.ENTRY)
        .number(vnode(keys, place))
        .fixed(keys.version(place));
    requests.describe(keys, place, record);
    return record;
  }
}
