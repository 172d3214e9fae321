package dev.trimaran.cache.core.hash;

import dev.trimaran.cache.core.command.Effects;
import dev.trimaran.cache.core.command.PeriodicTask;
import dev.trimaran.cache.core.keyspace.Access;
import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.packed.View;
import dev.trimaran.cache.core.ranked.RankedMembers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes fields whose deadline has passed: when a command uses their hash, and at the engine's
 * ticks. For each database it notes the keys of hashes with such fields and their earliest
 * deadlines. A note may be too early, because the deadline of a field can be removed without a
 * report.
 */
final class FieldExpiry implements PeriodicTask {

  private static final byte[] HDEL = "HDEL".getBytes(StandardCharsets.US_ASCII);
  private static final int MOST_AT_ONCE = 1024;

  /** A copy waits for its primary to remove a field, and looks again in case it takes over. */
  private static final double COPY_WAIT_MS = 1000;

  private final long seed;

  /** By the number of the database; none is empty. */
  private final Map<Integer, RankedMembers> notes = new HashMap<>();

  private final View view = new View();

  /**
   * @param seed of the notes' hashes, unknown to those who choose the keys
   */
  FieldExpiry(long seed) {
    this.seed = seed;
  }

  /** The hash of a key has a field that expires then, and none before. */
  void note(Keyspace keys, View key, long atMs) {
    RankedMembers noted = notes.computeIfAbsent(keys.number(), _ -> new RankedMembers(seed));
    if (noted.score(key) != atMs) {
      noted.put(key, atMs);
    }
  }

  private void forget(int database, View key) {
    RankedMembers noted = notes.isEmpty() ? null : notes.get(database);
    if (noted != null && noted.remove(key) && noted.size() == 0) {
      notes.remove(database);
    }
  }

  @Override
  public void happened(Keyspace keys, KeyEvent kind, String event, View key) {
    switch (kind) {
      case HASH, NEW, MISS -> {} // The commands on hashes note their own changes.
      case GENERIC -> {
        switch (event) {
          case "rename_to", "move_to", "copy_to", "restore" -> arrived(keys, key);
          case "del", "rename_from", "move_from" -> forget(keys.number(), key);
          default -> {}
        }
      }
      default -> forget(keys.number(), key);
    }
  }

  /** A whole value was stored: if it is a hash, it may have fields with deadlines. */
  private void arrived(Keyspace keys, View key) {
    long place = keys.find(key.array(), key.offset(), key.length(), Access.PEEK);
    if (place != Keyspace.ABSENT
        && keys.type(place) == ValueType.HASH
        && keys.collection(place) instanceof HashValue hash
        && hash.hasDeadlines()) {
      note(keys, key, hash.nextDeadline());
    } else {
      forget(keys.number(), key);
    }
  }

  @Override
  public void emptied(Keyspace keys, Keyspace by) {
    int one = keys.number();
    int other = by.number();
    if (one == other) {
      notes.remove(one);
    } else if (one < other) { // SWAPDB: each of the two databases gets a call.
      RankedMembers mine = notes.remove(one);
      RankedMembers others = notes.remove(other);
      if (mine != null) {
        notes.put(other, mine);
      }
      if (others != null) {
        notes.put(one, others);
      }
    }
  }

  @Override
  public long nextDeadline() {
    long next = Keyspace.NO_DEADLINE;
    for (RankedMembers noted : notes.values()) {
      next = PeriodicTask.sooner(next, first(noted));
    }
    return next;
  }

  /** The deadline of the first note; shows its key. */
  private long first(RankedMembers noted) {
    RankedMembers.Cursor cursor = noted.ascending(0);
    cursor.next(view);
    return (long) cursor.score();
  }

  @Override
  public int run(Databases databases, Effects effects, int limit) {
    int removed = 0;
    for (int number : List.copyOf(notes.keySet())) {
      Keyspace keys = databases.database(number);
      RankedMembers noted = notes.get(number);
      while (noted != null && removed < limit && first(noted) <= databases.now()) {
        byte[] key = view.copy();
        if (keys.owns(view.of(key))) {
          forget(number, view);
          removed += removeExpired(databases, effects, keys, key);
        } else {
          waitForPrimary(databases, keys, key);
        }
        removed++;
        noted = notes.get(number);
      }
    }
    return removed;
  }

  private void waitForPrimary(Databases databases, Keyspace keys, byte[] key) {
    View name = new View().of(key);
    arrived(keys, name);
    RankedMembers noted = notes.get(keys.number());
    if (noted != null && noted.score(name) <= databases.now()) {
      noted.put(name, databases.now() + COPY_WAIT_MS);
    }
  }

  /** The same for the hash of a key, if there is one; notes what expires next. */
  private int removeExpired(Databases databases, Effects effects, Keyspace keys, byte[] key) {
    long place = keys.find(key, 0, key.length, Access.PEEK);
    if (place == Keyspace.ABSENT || keys.type(place) != ValueType.HASH) {
      return 0;
    }
    HashValue hash = (HashValue) keys.collection(place);
    int removed = removeExpired(databases, effects, keys, place);
    if (hash.hasDeadlines()) {
      note(keys, new View().of(key), hash.nextDeadline());
    }
    return removed;
  }

  /** Removes those fields of a hash whose deadline has passed, and the hash with its last field. */
  int removeExpired(Databases databases, Effects effects, Keyspace keys, long place) {
    HashValue hash = (HashValue) keys.collection(place);
    int from = keys.keyOffset(place);
    byte[] key = new byte[keys.keyLength(place)];
    System.arraycopy(keys.keyArray(place), from, key, 0, key.length);
    if (hash.hasDeadlines() && hash.nextDeadline() <= databases.now()) {
      effects.changing(keys, key, 0, key.length);
    }
    int removed = 0;
    while (hash.hasDeadlines() && hash.nextDeadline() <= databases.now()) {
      List<byte[]> words = new ArrayList<>();
      words.add(HDEL);
      words.add(key);
      while (words.size() < MOST_AT_ONCE
          && hash.hasDeadlines()
          && hash.nextDeadline() <= databases.now()) {
        words.add(hash.removeNext());
      }
      removed += words.size() - 2;
      effects.journal(keys.number(), Arguments.of(words.toArray(byte[][]::new)));
    }
    if (removed > 0) {
      effects.modified(keys, key, 0, key.length);
      effects.event(keys, KeyEvent.HASH, "hexpired", new View().of(key));
      settle(effects, keys, key, hash);
    }
    return removed;
  }

  private static void settle(Effects effects, Keyspace keys, byte[] key, HashValue hash) {
    long place = keys.find(key, 0, key.length, Access.PEEK);
    if (place == Keyspace.ABSENT) {
      return;
    }
    if (hash.size() > 0) {
      keys.touch(place);
    } else {
      keys.remove(place);
      effects.event(keys, KeyEvent.GENERIC, "del", new View().of(key));
    }
  }
}
