package dev.trimaran.cache.core.commands.keys;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/** Implements {@code DEL}, {@code EXISTS}, {@code TOUCH} and {@code TYPE}. */
final class BasicKeyCommands {

  private BasicKeyCommands() {}

  static void remove(Call call) {
    long removed = 0;
    for (int key = 1; key < call.count(); key++) {
      long handle = call.find(key, Access.PEEK);
      if (handle != Keyspace.ABSENT) {
        call.keys().remove(handle);
        call.changed(KeyEvent.GENERIC, "del", key);
        removed++;
      } else {
        Arguments args = call.arguments();
        call.effects()
            .deletedMissingKey(call.keys(), args.array(), args.offset(key), args.length(key));
      }
    }
    call.reply().integer(removed);
  }

  static void exists(Call call) {
    count(call, Access.STATS_ONLY);
  }

  static void touch(Call call) {
    count(call, Access.READ);
  }

  private static void count(Call call, Access access) {
    long found = 0;
    for (int key = 1; key < call.count(); key++) {
      found += call.find(key, access) == Keyspace.ABSENT ? 0 : 1;
    }
    call.reply().integer(found);
  }

  static void type(Call call) {
    long handle = call.find(1, Access.STATS_ONLY);
    call.reply().simple(handle == Keyspace.ABSENT ? "none" : call.keys().type(handle).text());
  }
}
