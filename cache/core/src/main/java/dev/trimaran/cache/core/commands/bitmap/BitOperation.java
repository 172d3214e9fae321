package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import dev.trimaran.cache.core.store.packed.Bytes;

/** {@code BITOP}, which combines strings bit by bit. Shorter strings are padded with zeros. */
final class BitOperation {

  private static final CommandException NOT_SINGLE_SOURCE =
      new CommandException("ERR BITOP NOT must be called with a single source key.");
  private static final byte[] EMPTY = new byte[0];

  private enum Kind {
    AND,
    OR,
    XOR,
    NOT;

    private final Word word = Word.of(name());

    long apply(long one, long other) {
      return switch (this) {
        case AND -> one & other;
        case OR -> one | other;
        case XOR -> one ^ other;
        case NOT -> ~one;
      };
    }
  }

  void run(Call call) {
    Kind kind = kind(call);
    if (kind == Kind.NOT && call.count() != 4) {
      throw NOT_SINGLE_SOURCE;
    }
    int length = maxLength(call);
    call.memory().reserve(2 * Bytes.padded(length)); // The store copies the result.
    byte[] result = new byte[length];
    for (int i = 3; i < call.count(); i++) {
      combine(call, i, kind, result);
    }
    store(call, result);
    call.reply().integer(result.length);
  }

  private static Kind kind(Call call) {
    for (Kind kind : Kind.values()) {
      if (call.arguments().is(1, kind.word)) {
        return kind;
      }
    }
    throw CommandErrors.SYNTAX;
  }

  private static int maxLength(Call call) {
    int maxLength = 0;
    for (int i = 3; i < call.count(); i++) {
      long handle = call.find(i, Access.READ, ValueType.STRING);
      maxLength = Math.max(maxLength, handle == Keyspace.ABSENT ? 0 : call.keys().length(handle));
    }
    return maxLength;
  }

  private static void combine(Call call, int index, Kind kind, byte[] result) {
    Keyspace keys = call.keys();
    long handle = call.find(index, Access.READ, ValueType.STRING);
    boolean exists = handle != Keyspace.ABSENT;
    byte[] array = exists ? keys.array(handle) : EMPTY;
    int offset = exists ? keys.offset(handle) : 0;
    int length = exists ? keys.length(handle) : 0;
    if (index == 3 && kind != Kind.NOT) {
      System.arraycopy(array, offset, result, 0, length);
      return;
    }
    if (kind == Kind.NOT) {
      System.arraycopy(array, offset, result, 0, length);
    }
    int at = 0;
    for (; length - at >= Long.BYTES; at += Long.BYTES) {
      long other = LittleEndian.getLong(array, offset + at);
      LittleEndian.putLong(result, at, kind.apply(LittleEndian.getLong(result, at), other));
    }
    for (; at < length; at++) {
      result[at] = (byte) kind.apply(result[at], array[offset + at]);
    }
    for (; at < result.length; at++) {
      result[at] = (byte) kind.apply(result[at], 0);
    }
  }

  private static void store(Call call, byte[] result) {
    Keyspace keys = call.keys();
    Arguments args = call.arguments();
    if (result.length > 0) {
      StringValue value = new StringValue().ofEdited(result, 0, result.length);
      keys.set(args.array(), args.offset(2), args.length(2), value, Keyspace.NO_EXPIRY);
      call.changed(KeyEvent.STRING, "set", 2);
      return;
    }
    long handle = call.find(2, Access.WRITE);
    if (handle != Keyspace.ABSENT) {
      call.changed(KeyEvent.GENERIC, "del", 2);
      keys.remove(handle);
    }
  }
}
