package dev.trimaran.cache.cluster.replication;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.model.StreamMessage;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.commands.dump.ValueSlices;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes a replica complete while its shard is being written to. The primary walks over the hash
 * ranges and sends the entries of each range whose checksum differs from the replica's. It sends a
 * bounded batch at a time, whatever the size of the values.
 *
 * <ol>
 *   <li><b>The replica receives every unit from the start</b>, so that it is current when the walk
 *       ends. An effect needs the previous value of its keys. Before a command changes a key that
 *       the walk has not reached, the key is therefore <i>sent ahead</i>. Afterward its version is
 *       later than the start of the resync, and the walk skips it.
 *   <li><b>A key that does not fit into the batch is deferred.</b> Only its name is kept, and its
 *       value is sent later as it is then. Otherwise a large key, a range with many keys or a
 *       command with many keys would be buffered all at once. Large keys follow the walk, in
 *       slices.
 *   <li><b>An effect on a deferred key is left out of the unit</b>, because the replica lacks the
 *       value to apply it to. The effect's other keys, such as the destination of {@code RENAME},
 *       are deleted on the replica and deferred too. Without the deletion, such a key could have
 *       the unit's version but only some of its effects, and its checksum would look correct.
 *   <li><b>A write to the key in transit restarts its transfer, with writers held.</b> Otherwise a
 *       busy queue would never arrive. Writers are also held when rule 3 defers a key after the
 *       walk, because two keys could otherwise defer each other forever. Expiry of hash fields
 *       cannot be held, so {@code HDEL} is applied to the partial hash instead.
 * </ol>
 */
final class Resync {

  /** The cost of examining an entry, in bytes of the batch. */
  private static final int ENTRY_WORK = 8;

  /** Up to this size, one pass that finds their ranges is cheaper than a look at each range. */
  private static final int MAX_SPARSE_ENTRIES = 32;

  /** A key of this size is sent ahead only once, however many commands leave it unchanged. */
  private static final int MIN_REMEMBERED_BYTES = 64 << 10;

  /** The bytes sent ahead of one unit after which further keys are deferred. */
  private static final int MAX_AHEAD_BYTES = 1 << 20;

  /** A deferred key, which is due when the walk has completed {@code ranges} ranges. */
  private record Waiting(int ranges, DatabaseKey key) {}

  /** The large key in transit. The cursor is valid while the key has this version. */
  private record Transfer(DatabaseKey key, long version, ValueSlices slices) {}

  private final ShardStore store;
  private final RoutedEngine engine;
  private final ClusterRules rules;
  private final Link link;
  private final EntrySlices out;
  private final int shard;
  private final long startVersion;
  private final long[] replicaChecksums;

  /** The keys sent ahead of the open unit, which may delete a key and then name it again. */
  private final Set<DatabaseKey> sentForUnit = new HashSet<>();

  private final Set<DatabaseKey> sentOnce = new HashSet<>();
  private long bytesForUnit;

  /** The keys whose value the replica lacks. Each is waiting, urgent or in transit. */
  private final Set<DatabaseKey> deferred = new HashSet<>();

  /** May also contain keys that have been sent since. */
  private final PriorityQueue<Waiting> waiting =
      new PriorityQueue<>(Comparator.comparingInt(Waiting::ranges));

  /** The deferred keys for which writers are held. */
  private final SequencedSet<DatabaseKey> urgent = new LinkedHashSet<>();

  private @Nullable Transfer transfer;

  /** The number of ranges that the walk has completed. */
  private int walked;

  /** Starts at the last version of the primary's own replica. */
  Resync(
      ReplicaStore replicaStore,
      Peer peer,
      Replica source,
      long[] replicaChecksums,
      ClusterRules rules) {
    this.replicaChecksums = replicaChecksums;
    this.rules = rules;
    store = replicaStore.store;
    engine = replicaStore.engine;
    link = peer.stream();
    shard = source.shard();
    startVersion = source.last();
    out = new EntrySlices(link, shard, rules);
  }

  boolean isComplete() {
    return isWalkComplete() && deferred.isEmpty();
  }

  private boolean isWalkComplete() {
    return walked == replicaChecksums.length;
  }

  /** Returns whether writers of the shard must wait (rule 4). */
  boolean holdsWriters() {
    return !urgent.isEmpty() && !rules.has(ClusterBug.BUSY_KEY_DOES_NOT_HOLD_WRITERS);
  }

  // Writes during the resync.

  /** Called before a command changes a key, or reads it in order to change another key. */
  void beforeChange(DatabaseKey key) {
    if (deferred.contains(key)) {
      return;
    }
    long handle = handle(key);
    Keyspace keys = keyspace(key);
    boolean exists = handle != Keyspace.ABSENT;
    if (store.range(name(key)) < walked
        || (exists && keys.version(handle) > startVersion)
        || (exists && sentOnce.contains(key))
        || !sentForUnit.add(key)) {
      return;
    }
    if (exists && (bytesForUnit >= MAX_AHEAD_BYTES || ValueSlices.isLarge(keys, handle))) {
      defer(key);
      return;
    }
    if (exists && keys.bytes(handle) >= MIN_REMEMBERED_BYTES) {
      sentOnce.add(key);
    }
    long before = link.written();
    if (exists) {
      out.sendEntry(keys, handle);
    } else {
      out.sendAbsent(key);
    }
    bytesForUnit += link.written() - before;
  }

  void unitEnded() {
    sentForUnit.clear();
    bytesForUnit = 0;
  }

  /** Sends a unit without its effects on deferred keys (rule 3). */
  void sendUnit(Wire unit) {
    if (deferred.isEmpty() || rules.has(ClusterBug.EFFECT_ON_DEFERRED_KEY)) {
      link.send(unit);
      return;
    }
    WireReader in = new WireReader(unit.array(), 0, unit.length());
    Wire filtered = new Wire().number(in.small()).number(in.small()).fixed(in.fixed());
    long version = in.fixed();
    filtered.fixed(version).number(in.number());
    Arguments effect = new Arguments();
    while (in.hasMore()) {
      int database = in.request(effect);
      CommandSpec spec = requireNonNull(engine.find(effect), "an effect is a valid request");
      List<DatabaseKey> keys = CommandKeys.of(spec, database, effect, store.databases().count());
      Transfer current = transfer;
      if (keys.stream().noneMatch(deferred::contains)) {
        filtered.request(database, effect);
      } else if (current != null && spec.name().equals("hdel") && keys.contains(current.key())) {
        out.sendCorrection(database, effect);
        transfer = new Transfer(current.key(), version, current.slices());
      } else {
        omit(keys, filtered);
      }
    }
    link.send(filtered);
  }

  private void omit(List<DatabaseKey> keys, Wire filtered) {
    boolean undoesWork = false;
    for (DatabaseKey key : keys) {
      if (!deferred.contains(key)) {
        EntryRequests.delete(key, filtered);
        defer(key);
        undoesWork = true;
      } else if (isInTransit(key)) {
        transfer = null;
        undoesWork = true;
      }
    }
    if (undoesWork && isWalkComplete()) {
      urgent.addAll(keys);
    }
  }

  /** Rule 2. The key is not sent before the walk has cleared its range on the replica. */
  private void defer(DatabaseKey key) {
    if (deferred.add(key)) {
      waiting.add(new Waiting(store.range(name(key)) + 1, key));
    }
  }

  // The walk and the deferred keys.

  /** Sends about {@code bytes} bytes. Returns the unused part, which may be negative. */
  long advance(long bytes) {
    long entries = store.count(shard);
    long rangeWork = ENTRY_WORK * (1 + entries / store.ranges());
    BitSet occupied = entries <= MAX_SPARSE_ENTRIES ? store.occupiedRanges(shard) : null;
    boolean wasHolding = holdsWriters();
    long left = bytes;
    // Stopping when the last urgent key has been sent lets the held writers run.
    while (left > 0 && !isComplete() && holdsWriters() == wasHolding) {
      long before = link.written();
      DatabaseKey key = nextDue();
      if (key == null) {
        walkRange(before + left, occupied != null && !occupied.get(walked));
        left -= rangeWork;
      } else if (isWalkComplete() || !isLarge(key)) {
        sendNext(key);
      } else {
        waiting.add(new Waiting(replicaChecksums.length, key));
      }
      left -= ENTRY_WORK + link.written() - before;
    }
    check();
    return left;
  }

  /** Returns the deferred key to send next, or null if the walk must continue first. */
  private @Nullable DatabaseKey nextDue() {
    if (transfer != null) {
      return transfer.key();
    }
    if (!urgent.isEmpty()) {
      return urgent.getFirst();
    }
    while (!waiting.isEmpty() && waiting.element().ranges() <= walked) {
      DatabaseKey key = waiting.remove().key();
      if (deferred.contains(key)) {
        return key;
      }
    }
    Checks.that(!isWalkComplete(), "every deferred key is due after the walk");
    return null;
  }

  /** Sends the next range if it differs. Defers its keys once the link has reached {@code end}. */
  private void walkRange(long end, boolean isKnownEmpty) {
    int range = walked++;
    long checksum = isKnownEmpty ? 0 : RangeChecksums.ofVersions(store, shard, range);
    if (checksum == replicaChecksums[range]) {
      return;
    }
    if (replicaChecksums[range] != 0) {
      link.send(new StreamMessage.Clear(shard, range));
    }
    store.walk(
        shard,
        range,
        (keys, handle) -> {
          if (keys.version(handle) > startVersion) {
            return;
          }
          if (link.written() < end && !ValueSlices.isLarge(keys, handle)) {
            out.sendEntry(keys, handle);
          } else {
            defer(DatabaseKey.of(keys, handle));
          }
        });
  }

  /** Sends a key, or its next slice. Returns whether the replica now has the whole key. */
  private boolean sendNext(DatabaseKey key) {
    long handle = handle(key);
    Keyspace keys = keyspace(key);
    Transfer current = transfer;
    if (handle == Keyspace.ABSENT) {
      out.sendAbsent(key);
    } else if (current != null && current.version() == keys.version(handle)) {
      out.sendSlice(current.slices(), keys, handle);
      if (!current.slices().isDone()) {
        return false;
      }
    } else if (ValueSlices.isLarge(keys, handle)) {
      transfer = new Transfer(key, keys.version(handle), new ValueSlices(keys, handle));
      return sendNext(key);
    } else {
      out.sendEntry(keys, handle);
    }
    transfer = null;
    deferred.remove(key);
    urgent.remove(key);
    return true;
  }

  private boolean isInTransit(DatabaseKey key) {
    return transfer != null && transfer.key().equals(key);
  }

  private boolean isLarge(DatabaseKey key) {
    long handle = handle(key);
    return handle != Keyspace.ABSENT && ValueSlices.isLarge(keyspace(key), handle);
  }

  private long handle(DatabaseKey key) {
    return store.peek(key.database(), name(key));
  }

  private Keyspace keyspace(DatabaseKey key) {
    return store.databases().database(key.database());
  }

  private static View name(DatabaseKey key) {
    return new View().of(key.bytes());
  }

  private void check() {
    Checks.that(
        isWalkComplete() || (transfer == null && urgent.isEmpty()),
        "large keys are sent only after the walk");
    Checks.that(
        transfer == null || deferred.contains(transfer.key()), "the key in transit is deferred");
    Checks.that(urgent.size() <= deferred.size(), "every urgent key is deferred");
  }
}
