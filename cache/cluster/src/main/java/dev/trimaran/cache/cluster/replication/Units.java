package dev.trimaran.cache.cluster.replication;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.RecordKind;
import dev.trimaran.cache.cluster.model.ReplicationMemory;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The journal of a cluster node. It collects the effects of a request and, when the request ends,
 * turns them into one unit for each shard. Each unit goes to the append-only log, the backlog and
 * the replicas.
 */
public final class Units implements Journal {

  /** On a replica, a write exists as a message, in the log buffer and in the store. */
  private static final int COPIES_OF_A_WRITE = 3;

  private final Peers peers;
  private final ReplicaStore replicaStore;
  private final IntFunction<@Nullable Primary> primaries;
  private final Journal snapshots;

  private final List<Primary> open = new ArrayList<>();
  private final Set<Resync> touched = new LinkedHashSet<>();
  private final View key = new View();

  /** The buffer of a request's first unit. A buffer for each shard would retain too much. */
  private final Wire firstUnit = new Wire();

  private @Nullable Primary current;

  /** Whether the current request has started a write command. */
  private boolean isWriting;

  private long removals;

  /**
   * @param snapshots is notified before each change
   */
  Units(
      Peers peers,
      ReplicaStore replicaStore,
      IntFunction<@Nullable Primary> primaries,
      Journal snapshots) {
    this.peers = peers;
    this.replicaStore = replicaStore;
    this.primaries = primaries;
    this.snapshots = snapshots;
  }

  /** Starts a request for a shard. {@link #commit} must follow. */
  public void begin(Primary primary) {
    select(primary);
    replicaStore.store.scope(primary.shard(), primary.isFullElsewhere());
  }

  private void select(@Nullable Primary primary) {
    current = primary;
    if (primary != null) {
      replicaStore.stamp(primary.last() + 1);
    }
  }

  private @Nullable Primary primaryOf(View of) {
    return primaries.apply(replicaStore.store.slots().shard(of.array(), of.offset(), of.length()));
  }

  @Override
  public void admit(long requestBytes, boolean growsData) {
    snapshots.admit(requestBytes, growsData);
    isWriting = true;
    long bytes = firstUnit.length() + requestBytes;
    if (bytes <= ReplicationMemory.SMALL_BYTES || current == null) {
      return;
    }
    long needed = COPIES_OF_A_WRITE * bytes;
    Peer replica = current.replicaWithoutRoom(needed);
    if (replica != null) {
      throw new CommandException(
          "OOM replicating this write needs "
              + Math.ceilDiv(needed, 1 << 20)
              + " MiB, which exceeds the free memory for cache_replication on "
              + replica.member().node()
              + "; retry later, write less at a time, or give that node a larger heap");
    }
  }

  /**
   * Returns whether the replicas can allocate as much as the running command is about to. They
   * cannot reject the command later.
   */
  public boolean haveReplicasRoom(long bytes) {
    return bytes <= ReplicationMemory.SMALL_BYTES
        || !isWriting
        || current == null
        || current.replicaWithoutRoom(bytes) == null;
  }

  @Override
  public void beforeChange(CommandSpec spec, int database, Arguments request) {
    snapshots.beforeChange(spec, database, request);
    if (replicaStore.isApplying()) {
      return;
    }
    int first = KeyPositions.first(spec, request);
    if (first > 0) {
      select(
          primaryOf(key.of(request, first))); // A blocked request resumes within another request.
    }
    if (first > 0 && current != null && isResynced(current)) {
      CommandKeys.of(spec, database, request, replicaStore.store.databases().count())
          .forEach(this::sendAhead);
    }
  }

  @Override
  public void beforeChange(Keyspace keys, byte[] array, int offset, int length) {
    snapshots.beforeChange(keys, array, offset, length);
    if (!replicaStore.isApplying()) {
      select(primaryOf(key.of(array, offset, length)));
      if (current != null && isResynced(current)) {
        sendAhead(DatabaseKey.of(keys.number(), array, offset, length));
      }
    }
  }

  private boolean isResynced(Primary primary) {
    for (ReplicaProgress replica : primary.replicas()) {
      if (replica.resync() != null) {
        return true;
      }
    }
    return false;
  }

  private void sendAhead(DatabaseKey changing) {
    if (current != null && !peers.rules().has(ClusterBug.EFFECT_WITHOUT_ITS_ENTRY)) {
      for (ReplicaProgress replica : current.replicas()) {
        Resync resync = replica.resync();
        if (resync != null) {
          resync.beforeChange(changing);
          touched.add(resync);
        }
      }
    }
  }

  @Override
  public void beforeFlush(int database) {
    snapshots.beforeFlush(database);
  }

  /** Ignores changes outside any shard, such as functions, because the table stores them. */
  @Override
  public void append(int database, Arguments request) {
    add(current, database, request);
  }

  @Override
  public void removed(int database, Arguments request) {
    add(primaryOf(new View().of(request, 1)), database, request);
  }

  private void add(@Nullable Primary primary, int database, Arguments request) {
    if (primary != null) {
      Checks.that(!primary.isClosed(), "a primary must not write after it has closed its epoch");
      Wire unit = primary.unit();
      if (unit == null) {
        unit = open(primary, primary.last() + 1);
      }
      unit.request(database, request);
    }
  }

  private Wire open(Primary primary, long version) {
    Wire unit = open.isEmpty() ? firstUnit : new Wire();
    RecordKind.UNIT.begin(unit, primary.shard()).fixed(primary.last()).fixed(version);
    unit.number(replicaStore.store.databases().now());
    primary.openUnit(unit, version);
    open.add(primary);
    return unit;
  }

  /** A unit ends only with its request. */
  @Override
  public void begin() {}

  @Override
  public void end() {}

  /** Writes the first unit of an epoch, which has no effects. */
  void barrier(Primary primary) {
    long position = Version.position(primary.last());
    primary.startRecovery(
        Version.of(primary.epoch(), position < Version.LATE_POSITION ? position + 1 : 1));
    open(primary, primary.barrier());
    commit();
  }

  /** Ends the open units. Must be called after anything that may have changed an entry. */
  public void commit() {
    current = null;
    isWriting = false;
    replicaStore.store.scope(ShardStore.OWNED, false);
    if (!touched.isEmpty()) {
      touched.forEach(Resync::unitEnded);
      touched.clear();
    }
    for (int i = 0; i < open.size(); i++) {
      commit(open.get(i));
    }
    open.clear();
    removals = replicaStore.store.removals();
  }

  private void commit(Primary primary) {
    Wire unit = requireNonNull(primary.unit());
    primary.commitUnit(replicaStore.store.removals() != removals);
    replicaStore.storage.append(unit.array(), 0, unit.length());
    if (!primary.replicas().isEmpty() || peers.table().shape().copies() > 1) {
      replicaStore.backlog.add(unit.array(), 0, unit.length()); // Otherwise no replica needs it.
    }
    for (int i = 0; i < primary.replicas().size(); i++) {
      ReplicaProgress replica = primary.replicas().get(i);
      Resync resync = replica.resync();
      if (resync != null) {
        resync.sendUnit(unit);
      } else if (replica.receivesWrites()) {
        replica.peer().stream().send(unit);
      }
    }
    unit.clear();
    if (primary.row().inSync().size() == 1) {
      primary.updateQuorum();
    }
  }
}
