package dev.trimaran.cache.core.commands.string;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;

/** The commands that increment and decrement strings as 64-bit integers. */
final class IntegerCounter {

  private static final CommandException DECREMENT_OVERFLOW =
      new CommandException("ERR decrement would overflow");

  private final byte[] digits = new byte[Numbers.MAX_DIGITS];
  private final StringValue value = new StringValue();

  void increment(Call call) {
    add(call, 1);
  }

  void decrement(Call call) {
    add(call, -1);
  }

  void incrementBy(Call call) {
    add(call, call.integer(2));
  }

  void decrementBy(Call call) {
    long amount = call.integer(2);
    if (amount == Long.MIN_VALUE) {
      throw DECREMENT_OVERFLOW;
    }
    add(call, -amount);
  }

  private void add(Call call, long amount) {
    Keyspace keys = call.keys();
    long handle = call.find(1, Access.WRITE, ValueType.STRING);
    long before = 0;
    long expiryTime = Keyspace.NO_EXPIRY;
    if (handle != Keyspace.ABSENT) {
      byte[] array = keys.array(handle);
      int offset = keys.offset(handle);
      int length = keys.length(handle);
      if (!Numbers.isInteger(array, offset, length)) {
        throw CommandErrors.NOT_AN_INTEGER;
      }
      before = Numbers.parse(array, offset, length);
      expiryTime = keys.expiryTime(handle);
    }
    long after = before + amount;
    if (((before ^ after) & (amount ^ after)) < 0) {
      throw CommandErrors.OVERFLOW;
    }
    int length = Numbers.write(after, digits, 0);
    if (handle != Keyspace.ABSENT && keys.length(handle) == length && !keys.isEdited(handle)) {
      System.arraycopy(digits, 0, keys.array(handle), keys.offset(handle), length);
      keys.touch(handle);
    } else {
      Arguments args = call.arguments();
      keys.set(
          args.array(), args.offset(1), args.length(1), value.of(digits, 0, length), expiryTime);
    }
    call.changed(KeyEvent.STRING, "incrby", 1);
    call.reply().integer(after);
  }
}
