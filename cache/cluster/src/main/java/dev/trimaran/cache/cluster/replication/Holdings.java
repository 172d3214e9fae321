package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.VNodeStore;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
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
  final RoutedEngine engine;
  private final List<Holding> all;
  private final Arguments effect = new Arguments();
  private final Wire record = new Wire();
  private final EntryRequests requests = new EntryRequests();
  private final ReplicaLoader loader = new ReplicaLoader(this);

  /** The version that the store gives to what changes now. */
  private long stamp = OWN_DATA;

  private boolean applying;

  /** The cluster that the directory belongs to; 0 for none. */
  private long clusterId;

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
    store.remove(
        holding.vnode,
        range,
        versions,
        (keys, place) -> {
          DatabaseKey key =
              DatabaseKey.of(
                  keys.number(),
                  keys.keyArray(place),
                  keys.keyOffset(place),
                  keys.keyLength(place));
          EntryRequests.delete(key, entryRecord(holding.vnode, EntrySlices.PARTIAL));
          storage.append(record.array(), 0, record.length());
        });
    storage.replaced();
  }

  void apply(WireReader in) {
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
      case StreamMessages.END -> {
        holding.whole = true;
        // The units of a resync may lack effects, so no other replica may catch up from them.
        backlog.forget(holding.vnode);
      }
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
  void effects(WireReader in, int vnode, long version, long timeMs) {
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

  /** Applies a record or request from this node's files. */
  public void replay(long timeMs, int database, Arguments request) {
    loader.replay(clusterId, timeMs, database, request);
  }

  /** Returns the reader of this node's files, which knows about data from outside the cluster. */
  public ReplicaLoader loader() {
    return loader;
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
    if (!loader.describeBackup(records)) {
      records.accept(cluster());
    }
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

  /** Returns whether a resync into this node is in progress. */
  public boolean isBeingResynced() {
    return all.stream().anyMatch(holding -> holding.resyncFrom != 0);
  }

  /** Starts an entry record, to which the caller adds requests. It is valid until the next call. */
  public Wire entryRecord(int vnode, long version) {
    return record.clear().number(StreamMessages.ENTRY).number(vnode).fixed(version);
  }

  /** Returns the record of an entry that is not large. It is valid until the next call. */
  public Wire describe(Keyspace keys, long place) {
    requests.describe(keys, place, entryRecord(vnode(keys, place), keys.version(place)));
    return record;
  }
}
