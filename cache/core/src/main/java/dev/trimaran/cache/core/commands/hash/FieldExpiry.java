package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Effects;
import dev.trimaran.cache.core.commands.spec.PeriodicTask;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.ranked.RankedMembers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes expired hash fields. Expired fields are removed when a command accesses their hash, and
 * also by a periodic background task. For each database, this class keeps an index of the hashes
 * that have expiring fields, ordered by the earliest expiry time in each hash. The indexed time may
 * be earlier than the hash's actual next expiry, because a field's TTL can be removed without
 * updating the index.
 */
final class FieldExpiry implements PeriodicTask {

  private static final byte[] HDEL = "HDEL".getBytes(StandardCharsets.US_ASCII);
  private static final int MAX_ARGUMENTS_PER_REQUEST = 1024;

  /**
   * How long a replica waits before it checks an expired field again. Only the primary removes
   * expired fields, but a replica must keep checking because it may become the primary after a
   * failover.
   */
  private static final double REPLICA_RECHECK_MS = 1000;

  private final long seed;

  /** The index for each database, by database number. Empty indexes are removed. */
  private final Map<Integer, RankedMembers> indexes = new HashMap<>();

  private Runnable beforeRun = () -> {};

  /**
   * Creates the task.
   *
   * @param seed the seed of the hash function used by the expiry indexes; clients must not know the
   *     seed
   */
  FieldExpiry(long seed) {
    this.seed = seed;
  }

  /** Sets an action for each run of this task. The task does not run while the data is frozen. */
  void beforeRun(Runnable action) {
    beforeRun = action;
  }

  /**
   * Records {@code atMs} as the time at which the first field of the hash stored at {@code key}
   * expires.
   */
  void schedule(Keyspace keys, View key, long atMs) {
    RankedMembers index = indexes.computeIfAbsent(keys.number(), _ -> new RankedMembers(seed));
    if (index.score(key) != atMs) {
      index.put(key, atMs);
    }
  }

  private void unschedule(int database, View key) {
    RankedMembers index = indexes.isEmpty() ? null : indexes.get(database);
    if (index != null && index.remove(key) && index.size() == 0) {
      indexes.remove(database);
    }
  }

  @Override
  public void onEvent(Keyspace keys, KeyEvent kind, String event, View key) {
    switch (kind) {
      case HASH, NEW, MISS -> {} // Hash commands update the index themselves.
      case GENERIC -> {
        switch (event) {
          case "rename_to", "move_to", "copy_to", "restore" -> reindex(keys, key);
          case "del", "rename_from", "move_from" -> unschedule(keys.number(), key);
          default -> {}
        }
      }
      default -> unschedule(keys.number(), key);
    }
  }

  /**
   * Updates the index after a command such as {@code RENAME} or {@code RESTORE} has stored a
   * complete value. The new value may be a hash with expiring fields.
   */
  private void reindex(Keyspace keys, View key) {
    long handle = keys.find(key.array(), key.offset(), key.length(), Access.PEEK);
    if (handle != Keyspace.ABSENT
        && keys.type(handle) == ValueType.HASH
        && keys.collection(handle) instanceof HashValue hash
        && hash.hasTtls()) {
      schedule(keys, key, hash.nextExpiryTime());
    } else {
      unschedule(keys.number(), key);
    }
  }

  @Override
  public void beforeFlush(Keyspace keys, Keyspace replacement) {
    int one = keys.number();
    int other = replacement.number();
    if (one == other) {
      indexes.remove(one);
    } else if (one < other) { // SWAPDB calls this for both databases, so swap only once.
      RankedMembers firstIndex = indexes.remove(one);
      RankedMembers secondIndex = indexes.remove(other);
      if (firstIndex != null) {
        indexes.put(other, firstIndex);
      }
      if (secondIndex != null) {
        indexes.put(one, secondIndex);
      }
    }
  }

  @Override
  public long nextDeadline() {
    if (indexes.isEmpty()) {
      return Keyspace.NO_EXPIRY;
    }
    long next = Keyspace.NO_EXPIRY;
    for (RankedMembers index : indexes.values()) {
      next = PeriodicTask.earlier(next, first(index, new View()));
    }
    return next;
  }

  /**
   * Returns the earliest expiry time in the index. As a side effect, sets {@code view} to the key
   * of the hash with that expiry time.
   */
  private static long first(RankedMembers index, View view) {
    RankedMembers.Cursor cursor = index.ascending(0);
    cursor.next(view);
    return (long) cursor.score();
  }

  @Override
  public int run(Databases databases, Effects effects, int limit) {
    beforeRun.run();
    View view = new View();
    int removed = 0;
    for (int number : List.copyOf(indexes.keySet())) {
      Keyspace keys = databases.database(number);
      RankedMembers index = indexes.get(number);
      while (index != null && removed < limit && first(index, view) <= databases.now()) {
        byte[] key = view.copy();
        if (keys.owns(view.of(key))) {
          unschedule(number, view);
          removed += removeExpired(databases, effects, keys, key);
        } else {
          scheduleRecheck(databases, keys, key);
        }
        removed++;
        index = indexes.get(number);
      }
    }
    return removed;
  }

  private void scheduleRecheck(Databases databases, Keyspace keys, byte[] key) {
    View name = new View().of(key);
    reindex(keys, name);
    RankedMembers index = indexes.get(keys.number());
    if (index != null && index.score(name) <= databases.now()) {
      index.put(name, databases.now() + REPLICA_RECHECK_MS);
    }
  }

  /**
   * Removes the expired fields of the hash stored at the key, and records the hash's next expiry
   * time in the index. Does nothing if the key does not hold a hash.
   */
  private int removeExpired(Databases databases, Effects effects, Keyspace keys, byte[] key) {
    long handle = keys.find(key, 0, key.length, Access.PEEK);
    if (handle == Keyspace.ABSENT || keys.type(handle) != ValueType.HASH) {
      return 0;
    }
    HashValue hash = (HashValue) keys.collection(handle);
    int removed = removeExpired(databases, effects, keys, handle);
    if (hash.hasTtls()) {
      schedule(keys, new View().of(key), hash.nextExpiryTime());
    }
    return removed;
  }

  /** Removes the expired fields of a hash, and deletes the key if no fields remain. */
  int removeExpired(Databases databases, Effects effects, Keyspace keys, long handle) {
    HashValue hash = (HashValue) keys.collection(handle);
    int from = keys.keyOffset(handle);
    byte[] key = new byte[keys.keyLength(handle)];
    System.arraycopy(keys.keyArray(handle), from, key, 0, key.length);
    if (hash.hasTtls() && hash.nextExpiryTime() <= databases.now()) {
      effects.beforeChange(keys, key, 0, key.length);
    }
    int removed = 0;
    while (hash.hasTtls() && hash.nextExpiryTime() <= databases.now()) {
      List<byte[]> request = new ArrayList<>();
      request.add(HDEL);
      request.add(key);
      while (request.size() < MAX_ARGUMENTS_PER_REQUEST
          && hash.hasTtls()
          && hash.nextExpiryTime() <= databases.now()) {
        request.add(hash.removeNext());
      }
      removed += request.size() - 2;
      effects.journal(keys.number(), Arguments.of(request.toArray(byte[][]::new)));
    }
    if (removed > 0) {
      effects.modified(keys, key, 0, key.length);
      effects.event(keys, KeyEvent.HASH, "hexpired", new View().of(key));
      finishUpdate(effects, keys, key, hash);
    }
    return removed;
  }

  private static void finishUpdate(Effects effects, Keyspace keys, byte[] key, HashValue hash) {
    long handle = keys.find(key, 0, key.length, Access.PEEK);
    if (handle == Keyspace.ABSENT) {
      return;
    }
    if (hash.size() > 0) {
      keys.touch(handle);
    } else {
      keys.remove(handle);
      effects.event(keys, KeyEvent.GENERIC, "del", new View().of(key));
    }
  }
}
