package dev.trimaran.cache.core.commands.list;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/** Lookup and argument helpers shared by the list commands. */
final class Lists {

  private static final Word LEFT = Word.of("LEFT");
  private static final Word RIGHT = Word.of("RIGHT");

  private Lists() {}

  /** Returns the list at a key, or null. Throws the error reply if the key has a different type. */
  static @Nullable ListValue find(Call call, int key, Access access) {
    long handle = call.find(key, access, ValueType.LIST);
    return handle == Keyspace.ABSENT ? null : (ListValue) call.keys().collection(handle);
  }

  /**
   * Returns the destination list of a command such as {@code LMOVE}, or null if the key does not
   * exist. If the key has the wrong type, throws {@link CommandErrors#WRONG_TARGET_TYPE} instead of
   * the usual {@code WRONG_TYPE}. The difference matters when a blocked request is retried: {@code
   * WRONG_TYPE} leaves the request blocked, whereas {@code WRONG_TARGET_TYPE} makes it fail.
   */
  static @Nullable ListValue target(Call call, int key) {
    long handle = call.find(key, Access.WRITE);
    if (handle != Keyspace.ABSENT && call.keys().type(handle) != ValueType.LIST) {
      throw CommandErrors.WRONG_TARGET_TYPE;
    }
    return handle == Keyspace.ABSENT ? null : (ListValue) call.keys().collection(handle);
  }

  /** Returns the list at a key, creating it if necessary. */
  static ListValue findOrCreate(Call call, int key) {
    ListValue found = find(call, key, Access.WRITE);
    if (found != null) {
      return found;
    }
    ListValue created = new ListValue();
    call.put(key, created, Keyspace.NO_EXPIRY);
    return created;
  }

  /** Reports a change, and deletes the key if the list is empty. */
  static void reportChange(Call call, int key, String event, ListValue list) {
    call.changed(KeyEvent.LIST, event, key);
    call.finishUpdate(key, call.find(key, Access.PEEK), list);
  }

  /** Parses {@code LEFT} as true and {@code RIGHT} as false. Anything else is a syntax error. */
  static boolean left(Call call, int argument) {
    if (call.arguments().is(argument, LEFT)) {
      return true;
    }
    if (call.arguments().is(argument, RIGHT)) {
      return false;
    }
    throw CommandErrors.SYNTAX;
  }

  static String popEvent(boolean left) {
    return left ? "lpop" : "rpop";
  }

  static String pushEvent(boolean left) {
    return left ? "lpush" : "rpush";
  }

  static void reply(Call call, View element) {
    call.reply().bulk(element.array(), element.offset(), element.length());
  }

  /**
   * Parses an integer argument. Throws {@code error} if the argument is malformed or less than
   * {@code min}.
   */
  static long integerAtLeast(Call call, int argument, long min, CommandException error) {
    long value = call.integer(argument, error);
    if (value < min) {
      throw error;
    }
    return value;
  }

  /** Checks that the reply has room for the elements that are about to be popped. */
  static void checkPop(Call call, ListValue list, boolean left, int count) {
    if (count == 1 && !Call.isLarge(list.maxEndBytes(left))) {
      return;
    }
    ListValue.Cursor cursor = list.cursor(left ? 0 : list.size() - 1, left);
    View element = new View();
    long bytes = 0;
    for (int i = 0; i < count; i++) {
      bytes += Call.bulkBytes(cursor.view(element).length());
      cursor.advance();
    }
    call.checkReply(bytes);
  }
}
