package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** {@code BITOP}, which combines strings bit by bit. Shorter strings are padded with zeros. */
final class BitOperation {

  private static final CommandException NOT_SINGLE_SOURCE =
      new CommandException("ERR BITOP NOT must be called with a single source key.");

  /** A loop that is called once for each block is compiled sooner than one long loop. */
  private static final int BLOCK_BYTES = 16 << 10;

  private enum Kind {
    AND,
    OR,
    XOR,
    NOT;

    private final Word word = Word.of(name());

    /** The JIT compiler vectorizes these loops only if both arrays have the same index. */
    void apply(byte[] result, byte[] source, int from, int to) {
      switch (this) {
        case AND -> {
          for (int i = from; i < to; i++) {
            result[i] &= source[i];
          }
        }
        case OR -> {
          for (int i = from; i < to; i++) {
            result[i] |= source[i];
          }
        }
        case XOR -> {
          for (int i = from; i < to; i++) {
            result[i] ^= source[i];
          }
        }
        case NOT -> {
          for (int i = from; i < to; i++) {
            result[i] = (byte) ~source[i];
          }
        }
      }
    }
  }

  void run(Call call) {
    Kind kind = kind(call);
    if (kind == Kind.NOT && call.count() != 4) {
      throw NOT_SINGLE_SOURCE;
    }
    int length = maxLength(call);
    call.memory().reserve(2 * Bytes.padded(length)); // The store copies the result.
    List<View> sources = new ArrayList<>();
    for (int i = 3; i < call.count(); i++) {
      sources.add(source(call, i));
    }
    View first = sources.getFirst();
    List<View> operands = kind == Kind.NOT ? sources : sources.subList(1, sources.size());
    byte[] result = resultArray(call, length, operands);
    System.arraycopy(first.array(), first.offset(), result, 0, first.length());
    Arrays.fill(result, first.length(), length, (byte) 0);
    for (View operand : operands) {
      combine(kind, operand, result);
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

  private static View source(Call call, int index) {
    Keyspace keys = call.keys();
    long handle = call.find(index, Access.READ, ValueType.STRING);
    if (handle == Keyspace.ABSENT) {
      return new View();
    }
    return new View().of(keys.array(handle), keys.offset(handle), keys.length(handle));
  }

  /** Returns the destination's own array if the result can overwrite it, or else a new array. */
  private static byte[] resultArray(Call call, int length, List<View> operands) {
    Keyspace keys = call.keys();
    long handle = length < BLOCK_BYTES ? Keyspace.ABSENT : call.find(2, Access.PEEK);
    if (handle != Keyspace.ABSENT
        && keys.type(handle) == ValueType.STRING
        && keys.length(handle) == length) {
      byte[] array = keys.array(handle);
      if (array.length == length && operands.stream().noneMatch(each -> each.array() == array)) {
        return array;
      }
    }
    return new byte[length];
  }

  private static void combine(Kind kind, View source, byte[] result) {
    byte[] array =
        source.offset() == 0 ? source.array() : source.copy(); // Copies only short strings.
    for (int at = 0; at < source.length(); ) {
      int end = at + Math.min(BLOCK_BYTES, source.length() - at);
      kind.apply(result, array, at, end);
      at = end;
    }
    if (kind == Kind.AND) {
      Arrays.fill(result, source.length(), result.length, (byte) 0);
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
