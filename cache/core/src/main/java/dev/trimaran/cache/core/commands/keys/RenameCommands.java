package dev.trimaran.cache.core.commands.keys;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Arrays;

/** Implements {@code RENAME}, {@code RENAMENX} and {@code MOVE}. */
final class RenameCommands {

  static final CommandException SAME_KEY =
      new CommandException("ERR source and destination objects are the same");

  private RenameCommands() {}

  /**
   * Renames a key. If {@code onlyIfAbsent} is true, the key is renamed only if the destination does
   * not exist.
   */
  static void rename(Call call, boolean onlyIfAbsent) {
    long source = call.find(1, Access.WRITE);
    if (source == Keyspace.ABSENT) {
      throw CommandErrors.NO_SUCH_KEY;
    }
    if (isSameKey(call.arguments(), 1, 2)) {
      writeReply(call, onlyIfAbsent, false);
      return;
    }
    long target = call.find(2, Access.WRITE);
    if (target != Keyspace.ABSENT) {
      if (onlyIfAbsent) {
        call.reply().integer(0);
        return;
      }
      call.keys().remove(target);
      source = call.find(1, Access.PEEK);
    }
    Arguments args = call.arguments();
    call.keys().rename(source, args.array(), args.offset(2), args.length(2));
    call.changed(KeyEvent.GENERIC, "rename_from", 1);
    call.changed(KeyEvent.GENERIC, "rename_to", 2);
    writeReply(call, onlyIfAbsent, true);
  }

  private static void writeReply(Call call, boolean onlyIfAbsent, boolean renamed) {
    if (onlyIfAbsent) {
      call.reply().integer(renamed ? 1 : 0);
    } else {
      call.reply().ok();
    }
  }

  static void move(Call call) {
    Keyspace target = database(call, 2);
    Keyspace source = call.keys();
    if (target == source) {
      throw SAME_KEY;
    }
    long handle = call.find(1, Access.WRITE);
    Arguments args = call.arguments();
    if (handle == Keyspace.ABSENT
        || target.find(args.array(), args.offset(1), args.length(1), Access.WRITE)
            != Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    if (source.type(handle) == ValueType.STRING) {
      call.memory().reserve(source.length(handle));
      CopyCommand.copy(source, handle, target, args, 1);
      source.remove(call.find(1, Access.PEEK));
    } else { // Move the collection without copying it, because it may be large.
      CollectionValue collection = source.collection(handle);
      long expiryTime = source.expiryTime(handle);
      source.remove(handle);
      target.put(args.array(), args.offset(1), args.length(1), collection, expiryTime);
    }
    call.changed(source, KeyEvent.GENERIC, "move_from", 1);
    call.changed(target, KeyEvent.GENERIC, "move_to", 1);
    call.reply().integer(1);
  }

  /** Returns the database whose number is the given argument. */
  static Keyspace database(Call call, int argument) {
    return call.database(call.intArgument(argument));
  }

  static boolean isSameKey(Arguments args, int one, int other) {
    int oneEnd = args.offset(one) + args.length(one);
    int otherEnd = args.offset(other) + args.length(other);
    return Arrays.equals(
        args.array(), args.offset(one), oneEnd, args.array(), args.offset(other), otherEnd);
  }
}
