package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * Looks up and stores hashes. Expired fields are removed on each lookup, so that no command sees
 * them. During {@code CLIENT PAUSE}, however, the data is <i>frozen</i> and must not change. A read
 * then works on a copy of the hash from which the expired fields have been removed.
 */
final class Hashes {

  private final FieldExpiry expiry;

  /** The hash that was last read while the data was frozen. */
  private @Nullable HashValue original;

  /** The copy of {@code original} without its expired fields. */
  private @Nullable HashValue filtered;

  Hashes(FieldExpiry expiry) {
    this.expiry = expiry;
    expiry.beforeRun(this::discardCopy);
  }

  /**
   * Returns the hash stored at the command's key (argument 1), or null if the key does not exist.
   * Used by read-only commands.
   */
  @Nullable HashValue read(Call call) {
    if (!call.keys().frozen()) {
      long handle = find(call, Access.READ);
      return handle == Keyspace.ABSENT ? null : at(call, handle);
    }
    long handle = call.find(1, Access.READ, ValueType.HASH);
    return handle == Keyspace.ABSENT ? null : withoutExpired(at(call, handle), call);
  }

  /**
   * Returns a hash without its expired fields, or null if no fields remain. The fields are removed
   * from a copy, because frozen data must not change.
   */
  private @Nullable HashValue withoutExpired(HashValue hash, Call call) {
    long nowMs = call.now();
    if (!hash.hasTtls() || hash.nextExpiryTime() > nowMs) {
      return hash;
    }
    if (hash != original) {
      discardCopy();
    }
    call.memory().reserve(hash.bytes());
    HashValue copy = hash == original && filtered != null ? filtered : hash.copy();
    original = hash;
    filtered = copy;
    while (copy.hasTtls() && copy.nextExpiryTime() <= nowMs) {
      copy.removeNext();
    }
    return copy.size() == 0 ? null : copy;
  }

  private void discardCopy() {
    original = null;
    filtered = null;
  }

  /**
   * Looks up the key at argument 1. Returns the handle that identifies its entry in the {@link
   * Keyspace}, or {@link Keyspace#ABSENT} if the key does not exist.
   */
  long find(Call call, Access access) {
    discardCopy(); // The caller may modify the hash.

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
    expiry.schedule(call.keys(), new View().of(call.arguments(), 1), hash.nextExpiryTime());
  }

  static HashValue at(Call call, long handle) {
    return (HashValue) call.keys().collection(handle);
  }

  /**
   * Returns the hash that a handle refers to. If the handle is {@link Keyspace#ABSENT}, returns a
   * new hash, which the caller must pass to {@link #store}.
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
