package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/** Implements {@code BITCOUNT} and {@code BITPOS}. */
final class BitSearch {

  private static final CommandException INVALID_BIT =
      new CommandException("ERR The bit argument must be 1 or 0.");

  void count(Call call) {
    long handle = call.find(1, Access.READ, ValueType.STRING);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    int arguments = call.count();
    if (arguments == 3 || arguments > 5) {
      throw CommandErrors.SYNTAX;
    }
    long start = arguments == 2 ? 0 : call.integer(2);
    long end = arguments == 2 ? -1 : call.integer(3);
    if (start < 0 && end < 0 && start > end) {
      call.reply().integer(0);
      return;
    }
    boolean bits = arguments == 5 && BitRange.inBits(call, 4);
    Keyspace keys = call.keys();
    BitRange range = BitRange.of(start, end, bits, keys.length(handle));
    call.reply()
        .integer(
            range.isEmpty()
                ? 0
                : Bits.count(keys.array(handle), keys.offset(handle), range.from(), range.to()));
  }

  /**
   * Runs {@code BITPOS}. If the client searches for a 0 bit without giving an end offset, the
   * string is treated as if it were padded with zeros. If all of its bits are 1, the result is
   * therefore the position just past the end of the string.
   */
  void find(Call call) {
    long bit = call.integer(2);
    if (bit != 0 && bit != 1) {
      throw INVALID_BIT;
    }
    long handle = call.find(1, Access.READ, ValueType.STRING);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(-bit);
      return;
    }
    int arguments = call.count();
    if (arguments > 6) {
      throw CommandErrors.SYNTAX;
    }
    long start = arguments == 3 ? 0 : call.integer(3);
    boolean bits = arguments == 6 && BitRange.inBits(call, 5);
    long end = arguments < 5 ? -1 : call.integer(4);
    Keyspace keys = call.keys();
    BitRange range = BitRange.of(start, end, bits, keys.length(handle));
    long found = -1;
    if (!range.isEmpty()) {
      found =
          Bits.find(keys.array(handle), keys.offset(handle), range.from(), range.to(), bit == 1);
      if (found < 0 && bit == 0 && arguments < 5) {
        found = range.to() + 1;
      }
    }
    call.reply().integer(found);
  }
}
