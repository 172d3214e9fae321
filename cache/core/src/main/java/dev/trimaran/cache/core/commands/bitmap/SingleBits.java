package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;

/** Implements {@code GETBIT} and {@code SETBIT}. */
final class SingleBits {

  private static final CommandException INVALID_BIT =
      new CommandException("ERR bit is not an integer or out of range");

  private final ValueLimits limits;
  private final BitString string;

  SingleBits(ValueLimits limits) {
    this.limits = limits;
    string = new BitString(limits);
  }

  void get(Call call) {
    long bit = BitOffset.of(call, 2, limits);
    long handle = call.find(1, Access.READ, ValueType.STRING);
    Keyspace keys = call.keys();
    call.reply()
        .integer(
            handle == Keyspace.ABSENT
                ? 0
                : Bits.read(keys.array(handle), keys.offset(handle), keys.length(handle), bit, 1));
  }

  void set(Call call) {
    long bit = BitOffset.of(call, 2, limits);
    long value = call.integer(3, INVALID_BIT);
    if (value != 0 && value != 1) {
      throw INVALID_BIT;
    }
    long handle = string.ensureBit(call, bit);
    Keyspace keys = call.keys();
    byte[] array = keys.array(handle);
    int offset = keys.offset(handle);
    long before = Bits.read(array, offset, keys.length(handle), bit, 1);
    if (string.hasGrown() || before != value) {
      Bits.write(array, offset, bit, 1, value);
      keys.touch(handle);
      call.changed(KeyEvent.STRING, "setbit", 1);
    }
    call.reply().integer(before);
  }
}
