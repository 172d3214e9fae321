package dev.trimaran.cache.core.keys;

import dev.trimaran.cache.core.command.Call;
import dev.trimaran.cache.core.keyspace.Access;
import dev.trimaran.cache.core.keyspace.CollectionValue;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import java.util.Arrays;

/** {@code RENAME}, {@code RENAMENX} and {@code MOVE}. */
final class RenameCommands {

  static final CommandException SAME =
      new CommandException("ERR source and destination objects are the same");

  private RenameCommands() {}

  /**
   * Renames a key. If {@code free} is true, the key is renamed only if the destination does not
   * exist.
   */
  static void rename(Call call, boolean free) {
    long source = call.find(1, Access.WRITE);
    if (source == Keyspace.ABSENT) {
      throw CommandErrors.NO_SUCH_KEY;
    }
    if (same(call.arguments(), 1, 2)) {
      answer(call, free, false);
      return;
    }
    long target = call.find(2, Access.WRITE);
    if (target != Keyspace.ABSENT) {
      if (free) {
        call.reply().integer(0);
        return;
      }
      call.keys().remove(target);
      source = call.find(1, Access.PEEK);
    }
    Arguments all = call.arguments();
    call.keys().rename(source, all.array(), all.offset(2), all.length(2));
    call.changed(KeyEvent.GENERIC, "rename_from", 1);
    call.changed(KeyEvent.GENERIC, "rename_to", 2);
    answer(call, free, true);
  }

  private static void answer(Call call, boolean free, boolean renamed) {
    if (free) {
      call.reply().integer(renamed ? 1 : 0);
    } else {
      call.reply().ok();
    }
  }

  static void move(Call call) {
    Keyspace target = database(call, 2);
    Keyspace source = call.keys();
    if (target == source) {
      throw SAME;
    }
    long handle = call.find(1, Access.WRITE);
    Arguments all = call.arguments();
    if (handle == Keyspace.ABSENT
        || target.find(all.array(), all.offset(1), all.length(1), Access.WRITE)
            != Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    if (source.type(handle) == ValueType.STRING) {
      CopyCommand.copy(source, handle, target, all, 1);
      source.remove(call.find(1, Access.PEEK));
    } else { // Move the collection without copying it, because it may be large.
      CollectionValue collection = source.collection(handle);
      long expiryTime = source.expiryTime(handle);
      source.remove(handle);
      target.put(all.array(), all.offset(1), all.length(1), collection, expiryTime);
    }
    call.changed(source, KeyEvent.GENERIC, "move_from", 1);
    call.changed(target, KeyEvent.GENERIC, "move_to", 1);
    call.reply().integer(1);
  }

  /** Returns the database whose number is the given argument. */
  static Keyspace database(Call call, int argument) {
    return call.database(call.smallInteger(argument));
  }

  static boolean same(Arguments all, int one, int other) {
    int oneEnd = all.offset(one) + all.length(one);
    int otherEnd = all.offset(other) + all.length(other);
    return Arrays.equals(
        all.array(), all.offset(one), oneEnd, all.array(), all.offset(other), otherEnd);
  }
}
