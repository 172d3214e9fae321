package dev.trimaran.cache.core.commands.string;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import dev.trimaran.cache.core.store.packed.ValueLimits;

/** Implements {@code STRLEN}, {@code APPEND}, {@code GETRANGE} and {@code SETRANGE}. */
final class StringRanges {

  private static final CommandException BAD_OFFSET =
      new CommandException("ERR offset is out of range");

  private final ValueLimits limits;
  private final StringValue emptyString = new StringValue().ofEdited(new byte[0], 0, 0);

  StringRanges(ValueLimits limits) {
    this.limits = limits;
  }

  void length(Call call) {
    long handle = call.find(1, Access.READ, ValueType.STRING);
    call.reply().integer(handle == Keyspace.ABSENT ? 0 : call.keys().length(handle));
  }

  void append(Call call) {
    Arguments args = call.arguments();
    long handle = call.find(1, Access.WRITE, ValueType.STRING);
    if (handle == Keyspace.ABSENT) {
      call.set(1, 2, Keyspace.NO_EXPIRY);
      call.changed(KeyEvent.STRING, "append", 1);
      call.reply().integer(args.length(2));
      return;
    }
    Keyspace keys = call.keys();
    int oldLength = keys.length(handle);
    int added = args.length(2);
    check(oldLength, oldLength, added);
    long grown = keys.resize(handle, oldLength + added);
    System.arraycopy(
        args.array(), args.offset(2), keys.array(grown), keys.offset(grown) + oldLength, added);
    call.changed(KeyEvent.STRING, "append", 1);
    call.reply().integer(oldLength + added);
  }

  void get(Call call) {
    long from = call.integer(2);
    long to = call.integer(3);
    long handle = call.find(1, Access.READ, ValueType.STRING);
    Keyspace keys = call.keys();
    int length = handle == Keyspace.ABSENT ? 0 : keys.length(handle);
    boolean backwards = from < 0 && to < 0 && from > to;
    long first = from < 0 ? Math.max(0, length + from) : from;
    long last = Math.min(length - 1, to < 0 ? Math.max(0, length + to) : to);
    if (backwards || length == 0 || first > last) {
      call.reply().bulk("");
      return;
    }
    call.replyString(handle, (int) first, (int) (last - first + 1));
  }

  void set(Call call) {
    long offset = call.integer(2);
    if (offset < 0) {
      throw BAD_OFFSET;
    }
    Arguments args = call.arguments();
    int added = args.length(3);
    long handle = call.find(1, Access.WRITE, ValueType.STRING);
    Keyspace keys = call.keys();
    int oldLength = handle == Keyspace.ABSENT ? 0 : keys.length(handle);
    if (added == 0) {
      call.reply().integer(oldLength);
      return;
    }
    check(oldLength, offset, added);
    int newLength = (int) Math.max(oldLength, offset + added);
    if (handle == Keyspace.ABSENT) {
      handle =
          keys.set(args.array(), args.offset(1), args.length(1), emptyString, Keyspace.NO_EXPIRY);
    }
    handle = keys.resize(handle, newLength);
    System.arraycopy(
        args.array(),
        args.offset(3),
        keys.array(handle),
        keys.offset(handle) + (int) offset,
        added);
    keys.touch(handle);
    call.changed(KeyEvent.STRING, "setrange", 1);
    call.reply().integer(newLength);
  }

  private void check(long oldLength, long from, long added) {
    if (from > limits.stringBytes() - added) {
      throw CommandErrors.STRING_TOO_LONG;
    }
    limits.checkGrowth(oldLength, from + added);
  }
}
