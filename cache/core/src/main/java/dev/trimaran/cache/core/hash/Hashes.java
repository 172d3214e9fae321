package dev.trimaran.cache.core.hash;

import dev.trimaran.cache.core.command.Call;
import dev.trimaran.cache.core.keyspace.Access;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * Looks up and stores hashes. Expired fields are removed on each lookup, so that no command sees
 * them.
 */
final class Hashes {

  private final FieldExpiry expiry;
  private final View key = new View();

  /** The hash that was last read while the data was frozen, and its copy without expired fields. */
  private @Nullable HashValue original;

  private @Nullable HashValue filtered;

  Hashes(FieldExpiry expiry) {
    this.expiry = expiry;
  }

  /** Returns the hash at argument 1 for a read-only command, or null if the key does not exist. */
  @Nullable HashValue read(Call call) {
    if (!call.keys().frozen()) {
      long place = find(call, Access.READ);
      return place == Keyspace.ABSENT ? null : at(call, place);
    }
    long place = call.find(1, Access.READ, ValueType.HASH);
    return place == Keyspace.ABSENT ? null : withoutExpired(at(call, place), call.now());
  }

  /** Frozen data must not change, so expired fields are removed from a copy. */
  private @Nullable HashValue withoutExpired(HashValue hash, long nowMs) {
    if (!hash.hasDeadlines() || hash.nextDeadline() > nowMs) {
      return hash;
    }
    HashValue copy = hash == original && filtered != null ? filtered : hash.copy();
    original = hash;
    filtered = copy;
    while (copy.hasDeadlines() && copy.nextDeadline() <= nowMs) {
      copy.removeNext();
    }
    return copy.size() == 0 ? null : copy;
  }

  /** Returns the handle of the hash at argument 1, or {@link Keyspace#ABSENT}. */
  long find(Call call, Access access) {
    original = null; // The caller may change it.
    filtered = null;
    long place = call.find(1, access, ValueType.HASH);
    if (place == Keyspace.ABSENT) {
      return place;
    }
    HashValue hash = at(call, place);
    if (!hash.hasDeadlines()) {
      return place;
    }
    if (hash.nextDeadline() <= call.now()) {
      expiry.removeExpired(call.databases(), call.effects(), call.keys(), place);
      place = call.find(1, Access.PEEK);
    }
    if (place != Keyspace.ABSENT && hash.hasDeadlines()) {
      note(call, hash);
    }
    return place;
  }

  /** Registers the next expiry time of a hash with {@link FieldExpiry}. */
  void note(Call call, HashValue hash) {
    expiry.note(call.keys(), key.of(call.arguments(), 1), hash.nextDeadline());
  }

  static HashValue at(Call call, long place) {
    return (HashValue) call.keys().collection(place);
  }

  /**
   * Returns the hash for a handle. For an absent key, returns a new hash to pass to {@link #store}.
   */
  static HashValue atOrNew(Call call, long place) {
    return place == Keyspace.ABSENT ? new HashValue(call.randomness().nextLong()) : at(call, place);
  }

  /** Stores a changed hash, and reports the change. */
  static void store(Call call, long place, HashValue hash, String event) {
    if (place == Keyspace.ABSENT) {
      call.put(1, hash, Keyspace.NO_DEADLINE);
    } else {
      call.keys().touch(place);
    }
    call.changed(KeyEvent.HASH, event, 1);
  }
}
