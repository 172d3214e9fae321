package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import dev.trimaran.cache.core.store.packed.ValueLimits;

/**
 * Prepares the string value of a key for writing a bit in place. A missing key is created, and a
 * string that is too short is padded with zeros.
 */
final class BitString {

  private static final byte[] EMPTY = new byte[0];

  private final StringValue emptyString = new StringValue().ofEdited(EMPTY, 0, 0);
  private final ValueLimits limits;
  private boolean hasGrown;

  BitString(ValueLimits limits) {
    this.limits = limits;
  }

  /**
   * Extends the string stored at the command's key (argument 1) so that it contains the given bit.
   * Returns the entry's handle, which identifies the entry in the {@link Keyspace}.
   */
  long ensureBit(Call call, long bit) {
    Keyspace keys = call.keys();
    long handle = call.find(1, Access.WRITE, ValueType.STRING);
    int newLength = (int) (bit >>> 3) + 1;
    int oldLength = handle == Keyspace.ABSENT ? 0 : keys.length(handle);
    limits.checkGrowth(oldLength, newLength);
    hasGrown = oldLength < newLength;
    if (handle == Keyspace.ABSENT) {
      Arguments args = call.arguments();
      handle =
          keys.set(args.array(), args.offset(1), args.length(1), emptyString, Keyspace.NO_EXPIRY);
    }
    if (hasGrown) {
      return keys.resize(handle, newLength);
    }
    keys.markEdited(handle);
    return handle;
  }

  /** Returns whether the last call to {@link #ensureBit} created or extended the string. */
  boolean hasGrown() {
    return hasGrown;
  }
}
