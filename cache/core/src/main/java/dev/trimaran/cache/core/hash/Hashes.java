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
      long handle = find(call, Access.READ);
      return handle == Keyspace.ABSENT ? null : at(call, handle);
    }
    long handle = call.find(1, Access.READ, ValueType.HASH);
    return handle == Keyspace.ABSENT ? null : withoutExpired(at(call, handle), call.now());
  }

  /** Frozen data must not change, so expired fields are removed from a copy. */
  private @Nullable HashValue withoutExpired(HashValue hash, long nowMs) {
    if (!hash.hasTtls() || hash.nextExpiryTime() > nowMs) {
      return hash;
    }
    HashValue copy = hash == original && filtered != null ? filtered : hash.copy();
    original = hash;
    filtered = copy;
    while (copy.hasTtls() && copy.nextExpiryTime() <= nowMs) {
      copy.removeNext();
    }
    return copy.size() == 0 ? null : copy;
  }

  /** Returns the handle of the hash at argument 1, or {@link Keyspace#ABSENT}. */
  long find(Call call, Access access) {
    original = null; // The caller may change it.
    filtered = null;
    long handle = call.find(1, access, ValueType.HASH);
    if (handle == Keyspace.ABSENT) {
      return handle;
    }
    HashValue hash = at(call, handle);
    if (!hash.hasTtls()) {
      return handle;
    }
    if (hash.nextExpiryTime() <= call.now()) {
      expiry.removeExpired(call.databases(), call.effects(), call.keys(), handle);
      handle = call.find(1, Access.PEEK);
    }
    if (handle != Keyspace.ABSENT && hash.hasTtls()) {
      scheduleExpiry(call, hash);
    }
    return handle;
  }

  /** Registers the next expiry time of a hash with {@link FieldExpiry}. */
  void scheduleExpiry(Call call, HashValue hash) {
    expiry.schedule(call.keys(), key.of(call.arguments(), 1), hash.nextExpiryTime());
  }

  static HashValue at(Call call, long handle) {
    return (HashValue) call.keys().collection(handle);
  }

  /**
   * Returns the hash for a handle. For an absent key, returns a new hash to pass to {@link #store}.
   */
  static HashValue atOrNew(Call call, long handle) {
    return handle == Keyspace.ABSENT
        ? new HashValue(call.randomness().nextLong())
        : at(call, handle);
  }

  /** Stores a changed hash, and reports the change. */
  static void store(Call call, long handle, HashValue hash, String event) {
    if (handle == Keyspace.ABSENT) {
      call.put(1, hash, Keyspace.NO_EXPIRY);
    } else {
      call.keys().touch(handle);
    }
    call.changed(KeyEvent.HASH, event, 1);
  }
}
