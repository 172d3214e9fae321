package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.core.commands.lease.Leases;
import dev.trimaran.cache.core.commands.pubsub.PubSub;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Effects;
import dev.trimaran.cache.core.commands.tracking.Tracking;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.notification.KeyChanges;
import dev.trimaran.cache.core.notification.KeyspaceEvents;
import dev.trimaran.cache.core.protocol.session.Sessions;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.MaintainedDatabases;
import dev.trimaran.cache.core.store.keyspace.StoreListener;
import dev.trimaran.cache.core.store.packed.TableMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Distributes key changes within the engine. When a command or the store reports a change, this
 * class creates a {@link Change} and passes it to each component that reacts to key changes, always
 * in the same order. It also writes requests that reproduce the changes to the journal, which feeds
 * the append-only log and the replicas.
 */
final class Changes implements Effects, StoreListener {

  private static final byte[] DEL = "DEL".getBytes(US_ASCII);

  final Watches watches = new Watches();
  final BlockedRequests blocked = new BlockedRequests();
  final Leases leases;
  final ValueLimits limits;
  final Admission admission;
  final Tracking tracking;
  final KeyspaceEvents events;
  final MaintainedDatabases databases;
  final KeyChanges keyChanges;
  private final CommandTable table;
  private final Journal journal;
  private final Change commandChange;

  /**
   * The reusable object for expiries and evictions. It is separate from {@code commandChange}
   * because a key may expire while a command's change is being dispatched.
   */
  private final Change storeChange;

  private @Nullable CommandObserver observer;
  OtherNodes otherNodes = OtherNodes.NONE;

  /**
   * Whether the current changes are being replicated from a primary on another node. If so, clients
   * are not notified, because the primary has already notified them.
   */
  boolean replicating;

  Changes(
      Function<StoreListener, MaintainedDatabases> store,
      CommandTable table,
      Journal journal,
      Sessions sessions,
      PubSub pubSub,
      ValueLimits limits) {
    this.limits = limits;
    leases = new Leases(new TableMemory(limits));
    this.table = table;
    this.journal = journal;
    tracking = new Tracking(sessions);
    events = new KeyspaceEvents(pubSub);
    databases = store.apply(this);
    admission = new Admission(databases, limits);
    keyChanges = new KeyChanges(databases);
    commandChange = new Change(databases.database(0));
    storeChange = new Change(databases.database(0));
  }

  void observe(CommandObserver other) {
    observer = other;
  }

  private void dispatch(Change change) {
    distribute(change);
    change.releaseLargeKey();
  }

  private void distribute(Change change) {
    Keyspace keys = change.keys;
    View key = change.key;
    KeyEvent kind = change.kind;
    if (kind != null) {
      table.onEvent(keys, kind, change.event, key);
    }
    if (replicating) {
      return;
    }
    if (change.modifies) {
      // A lease lets one client fetch a missing value from the application's database and store it.
      // A change made by a command invalidates the lease. Expiry and eviction leave it valid,
      // because they do not imply that the application's database has changed.
      if (change.cause == Change.Cause.COMMAND) {
        leases.invalidate(keys, key.array(), key.offset(), key.length());
      }
      watches.modified(keys, key.array(), key.offset(), key.length());
      tracking.modified(key.array(), key.offset(), key.length());
      otherNodes.modified(key);
      blocked.modified(keys, key.array(), key.offset(), key.length());
    }
    if (kind != null) {
      events.publish(keys.number(), kind, change.event, key);
      keyChanges.onEvent(keys, kind, change.event, key);
    }
    if (change.cause != Change.Cause.COMMAND && journal.isRecording()) {
      journal.removed(keys.number(), Arguments.of(DEL, key.copy()));
    }
  }

  // Reports from commands.

  @Override
  public void changed(Keyspace keys, KeyEvent kind, String event, View key) {
    dispatch(commandChange.set(keys, key, kind, event));
  }

  @Override
  public void modified(Keyspace keys, byte[] key, int offset, int length) {
    dispatch(commandChange.set(keys, commandChange.key.of(key, offset, length), null, ""));
  }

  @Override
  public void event(Keyspace keys, KeyEvent kind, String event, View key) {
    commandChange.set(keys, key, kind, event).modifies = false;
    dispatch(commandChange);
  }

  @Override
  public void beforeChange(Keyspace keys, byte[] key, int offset, int length) {
    journal.beforeChange(keys, key, offset, length);
  }

  @Override
  public void deletedMissingKey(Keyspace keys, byte[] key, int offset, int length) {
    leases.invalidate(keys, key, offset, length);
    blocked.modified(keys, key, offset, length);
  }

  @Override
  public void wake(Keyspace keys, byte[] key, int offset, int length) {
    blocked.modified(keys, key, offset, length);
  }

  @Override
  public void beforeFlush(Keyspace keys, Keyspace other) {
    if (!otherNodes.isSharded()) {
      // A sharded cluster skips this notification, because there a flush removes only part of the
      // database.
      table.beforeFlush(keys, other);
    }
    journal.beforeFlush(keys.number());
    if (!replicating) {
      leases.invalidateAll(keys.number());
      keyChanges.onFlush(keys.number());
      watches.beforeFlush(keys, other);
      blocked.beforeFlush(keys.number());
    }
  }

  @Override
  public void flushed() {
    if (!replicating) {
      tracking.flushed();
      otherNodes.flushed();
    }
  }

  @Override
  public boolean hasJournal() {
    return !replicating && journal.isRecording();
  }

  @Override
  public void journal(int database, Arguments request) {
    if (!replicating) {
      admission.journaled(request);
      journal.append(database, request);
    }
  }

  // Reports from the store.

  @Override
  public void expired(Keyspace keys, byte[] key, int offset, int length, long lateMs) {
    requireNonNull(observer).counters.recordExpiryLag(lateMs);
    storeChange.cause = Change.Cause.EXPIRY;
    dispatch(
        storeChange.set(
            keys, storeChange.key.of(key, offset, length), KeyEvent.EXPIRED, "expired"));
  }

  @Override
  public void evicted(Keyspace keys, byte[] key, int offset, int length) {
    storeChange.cause = Change.Cause.EVICTION;
    dispatch(
        storeChange.set(
            keys, storeChange.key.of(key, offset, length), KeyEvent.EVICTED, "evicted"));
  }

  @Override
  public void created(Keyspace keys, long handle) {
    if (!replicating) {
      events.created(keys, handle);
      keyChanges.created(keys, handle);
    }
  }

  @Override
  public void readMissed(Keyspace keys, byte[] key, int offset, int length) {
    if (!replicating) {
      events.missed(keys, key, offset, length);
    }
  }

  @Override
  public void grew(Keyspace keys, long handle) {
    requireNonNull(observer).bigKeys.grew(keys, handle);
  }
}
