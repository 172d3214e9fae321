package dev.trimaran.cache.core.commands.keys;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.Handler;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import java.util.Arrays;

/** {@code COPY}, which copies a value and its TTL to another key or database. */
final class CopyCommand implements Handler {

  private static final Word REPLACE = Word.of("REPLACE");
  private static final Word DB = Word.of("DB");

  @Override
  public void run(Call call) {
    Keyspace target = call.keys();
    boolean replace = false;
    for (int i = 3; i < call.count(); i++) {
      if (call.arguments().is(i, REPLACE)) {
        replace = true;
      } else if (call.arguments().is(i, DB) && i + 1 < call.count()) {
        i++;
        target = RenameCommands.database(call, i);
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    if (target == call.keys() && RenameCommands.isSameKey(call.arguments(), 1, 2)) {
      throw RenameCommands.SAME_KEY;
    }
    call.reply().integer(copy(call, target, replace) ? 1 : 0);
  }

  private static boolean copy(Call call, Keyspace target, boolean replace) {
    if (call.find(1, Access.READ) == Keyspace.ABSENT) {
      return false;
    }
    Arguments args = call.arguments();
    long existing = target.find(args.array(), args.offset(2), args.length(2), Access.WRITE);
    if (existing != Keyspace.ABSENT && !replace) {
      return false;
    }
    call.memory().reserve(call.keys().bytes(call.find(1, Access.PEEK)));
    if (existing != Keyspace.ABSENT) {
      target.remove(existing);
    }
    copy(call.keys(), call.find(1, Access.PEEK), target, args, 2);
    call.changed(target, KeyEvent.GENERIC, "copy_to", 2);
    return true;
  }

  /** Stores a copy of an entry, including its TTL, under the key at argument {@code key}. */
  static void copy(Keyspace source, long handle, Keyspace target, Arguments args, int key) {
    long expiryTime = source.expiryTime(handle);
    if (source.type(handle) != ValueType.STRING) {
      target.put(
          args.array(),
          args.offset(key),
          args.length(key),
          source.collection(handle).copy(),
          expiryTime);
      return;
    }
    // Copy the bytes first, because storing a new entry may move existing entries. A string at
    // offset 0 has an array of its own, which never moves.
    int offset = source.offset(handle);
    int length = source.length(handle);
    byte[] bytes =
        offset == 0
            ? source.array(handle)
            : Arrays.copyOfRange(source.array(handle), offset, offset + length);
    StringValue value =
        source.isEdited(handle)
            ? new StringValue().ofEdited(bytes, 0, length)
            : new StringValue().of(bytes, 0, length);
    target.set(args.array(), args.offset(key), args.length(key), value, expiryTime);
  }
}
