package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.RecordKind;
import dev.trimaran.cache.cluster.model.ReplicationMemory;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.packed.View;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * This node's replicas of all shards, and the records that change them. A record is applied in the
 * same way whether it comes from a primary or from the disk.
 */
public final class ReplicaStore {

  /** The version of all entries that a node had before it joined this cluster. */
  public static final long OWN_DATA = Version.of(0, 1);

  /** The time at which entry records are applied, so that nothing in them has expired. */
  private static final long BEFORE_ALL_EXPIRY = 0;

  private static final byte[] NO_BYTES = new byte[0];

  final ShardStore store;
  final RoutedEngine engine;
  final Storage storage;
  final ReplicationMemory memory;
  final Backlog backlog;
  final ReplicationCounts counts = new ReplicationCounts();
  private List<Replica> all;
  private Arguments effect = new Arguments();
  private final Arguments previewedKeys = new Arguments();
  private final View previewed = new View();
  private final Wire record = new Wire();
  private final ReplicaLoader loader = new ReplicaLoader(this);
  private long stamp = OWN_DATA;
  private boolean applying;

  /** The cluster that the directory belongs to, or 0 if there is none. */
  private long clusterId;

  public ReplicaStore(
      ShardStore store,
      RoutedEngine engine,
      Storage storage,
      ReplicationMemory memory,
      long backlogBytes) {
    this.memory = memory;
    this.store = store;
    this.engine = engine;
    this.storage = storage;
    all = IntStream.range(0, store.slots().shards()).mapToObj(Replica::new).toList();
    backlog = new Backlog(backlogBytes);
  }

  public Replica of(int shard) {
    return all.get(shard);
  }

  List<Replica> all() {
    return all;
  }

  /**
   * Changes the number of shards, without a record. Each part of an unsharded replica continues
   * from that replica's version. Any other change is only for data that is not a replica of this
   * cluster.
   */
  void divide(int shards) {
    if (shards != all.size()) {
      IntFunction<Replica> replicas = all.size() == 1 ? all.getFirst()::part : Replica::new;
      all = IntStream.range(0, shards).mapToObj(replicas).toList();
      backlog.forget(0);
      store.divide(new Slots(shards));
    }
  }

  /**
   * Divides the entries as a table does. The replicas promise its epochs, because the units of an
   * earlier epoch may change keys of any shard.
   */
  public void divideAs(OwnershipTable table) {
    divide(table.shape().shards());
    all.forEach(replica -> replica.promise(table.row(replica.shard()).epoch()));
    storage.replaced();
  }

  /** Returns whether the files had replicas of more shards than a table has. */
  public boolean isDividedFurtherThan(OwnershipTable table) {
    return all.size() > table.shape().shards()
        && all.stream().anyMatch(replica -> replica.last() != 0);
  }

  public ReplicationCounts counts() {
    return counts;
  }

  public long backlogBytes() {
    return backlog.bytes();
  }

  /**
   * Adapts the buffers to the node's memory. The backlog may use half of the budget, and the
   * streams to all replicas a quarter.
   */
  public void limitMemory(Peers peers) {
    long budget = memory.budgetBytes();
    backlog.limit(Math.min(peers.rules().backlogBytes(), budget / 2));
    peers.limitMemory(budget / 4, budget - backlog.bytes());
  }

  /** Returns the version that the store gives to an entry that changes now. */
  public long stamp() {
    return stamp;
  }

  void stamp(long version) {
    stamp = version;
  }

  /** Returns whether the running command is an effect of a record, not a client's request. */
  boolean isApplying() {
    return applying;
  }

  // Changes, each of which is applied and logged.

  /**
   * Applies a record and logs it.
   *
   * @throws CommandException if an effect cannot be applied to the entries
   */
  void applyAndLog(WireReader message) {
    apply(new WireReader(message.array(), message.offset(), message.length()));
    storage.append(message.array(), message.offset(), message.length());
  }

  private void applyAndLog(Wire built) {
    applyAndLog(new WireReader(built.array(), 0, built.length()));
  }

  /** Makes a replica incomplete. The next unit must follow {@code version}. */
  void begin(Replica replica, long version) {
    applyAndLog(RecordKind.BEGIN.begin(record.clear(), replica.shard()).fixed(version));
  }

  /** Marks a replica as complete. */
  void end(Replica replica) {
    applyAndLog(RecordKind.END.begin(record.clear(), replica.shard()));
  }

  /** Deletes all entries of a replica. */
  void drop(Replica replica) {
    applyAndLog(RecordKind.DROP.begin(record.clear(), replica.shard()));
    storage.replaced();
  }

  /** Deletes all replicas. */
  public void discard() {
    all.forEach(this::drop);
  }

  /**
   * Deletes the entries of a range whose versions match. The log names each key, because ranges
   * depend on the cluster's hash secret, which is unknown while the log is being read.
   */
  void remove(Replica replica, int range, LongPredicate versions) {
    store.remove(
        replica.shard(),
        range,
        versions,
        (keys, handle) -> {
          RecordKind.ENTRY.begin(record.clear(), replica.shard()).fixed(EntrySlices.PARTIAL);
          EntryRequests.delete(DatabaseKey.of(keys, handle), record);
          storage.append(record.array(), 0, record.length());
        });
    storage.replaced();
  }

  /** If a message is a unit for database 0, notes the first argument of its first effect. */
  void preview(WireReader in) {
    if (in.small() != RecordKind.UNIT.code()) {
      return;
    }
    in.small(); // The shard, the two versions and the time.
    in.fixed();
    in.fixed();
    in.number();
    if (in.hasMore() && in.small() == 0 && in.small() > 1) {
      in.view(previewed);
      in.view(previewed);
      if (previewedKeys.count() == 0) {
        previewedKeys.begin(in.array());
      }
      previewedKeys.add(previewed.offset(), previewed.length());
    }
  }

  /** Loads the entries of the previewed keys into the CPU cache. */
  void prefetch() {
    if (previewedKeys.count() > 1) {
      store.databases().database(0).prefetch(previewedKeys, 0, 1);
    }
    previewedKeys.begin(NO_BYTES);
    previewed.of(NO_BYTES);
  }

  /** Applies a record without logging it. */
  void apply(WireReader in) {
    RecordKind kind = RecordKind.read(in);
    Replica replica = all.get(in.small());
    switch (kind) {
      case UNIT -> {
        if (in.fixed() == replica.last()) {
          long version = in.fixed();
          effects(in, replica.shard(), version, in.number());
          replica.advanceTo(version);
          backlog.add(in.array(), in.offset(), in.length());
        }
      }
      case ENTRY -> effects(in, replica.shard(), in.fixed(), BEFORE_ALL_EXPIRY);
      case BEGIN -> restart(replica, in.fixed());
      case END -> {
        replica.markComplete();
        // The units of a resync may lack effects, so no other replica may catch up from them.
        backlog.forget(replica.shard());
      }
      case DROP -> {
        store.clear(replica.shard());
        restart(replica, 0);
      }
      case CLUSTER -> throw new CommandException("ERR a cluster record does not change a replica");
    }
  }

  private void restart(Replica replica, long version) {
    replica.restartAt(version);
    backlog.forget(replica.shard());
  }

  /** Runs effects at the primary's time, so that expiry and idle times give the same results. */
  void effects(WireReader in, int shard, long version, long timeMs) {
    stamp = version;
    store.scope(shard, false);
    long now = store.overrideTime(timeMs);
    applying = true;
    try {
      while (in.hasMore()) {
        engine.apply(in.request(effect), effect);
      }
    } finally {
      applying = false;
      if (in.length() > ReplicationMemory.SMALL_BYTES) {
        effect.begin(record.array()); // The engine still refers to this instance.
        effect = new Arguments();
      }
      store.overrideTime(now);
      store.scope(ShardStore.OWNED, false);
    }
  }

  // The directory.

  /** Sets the cluster that the directory belongs to. Must be called before the files are read. */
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

  /** Logs that all following records belong to this cluster, and to the current shards. */
  public void join(long id) {
    clusterId = id;
    Wire mark = clusterRecord();
    storage.append(mark.array(), 0, mark.length());
  }

  Wire clusterRecord() {
    return RecordKind.CLUSTER.begin(record.clear(), 0).fixed(clusterId).number(all.size());
  }
}
