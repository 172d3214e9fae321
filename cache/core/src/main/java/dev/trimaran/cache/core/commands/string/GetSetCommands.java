package dev.trimaran.cache.core.commands.string;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;

/**
 * Implements {@code GET}, {@code SET} and their variants, which operate on whole values and their
 * TTLs.
 */
final class GetSetCommands {

  private static final byte[] SET = "SET".getBytes(US_ASCII);
  private static final byte[] DEL = "DEL".getBytes(US_ASCII);
  private static final byte[] PEXPIREAT = "PEXPIREAT".getBytes(US_ASCII);
  private static final byte[] PERSIST = "PERSIST".getBytes(US_ASCII);

  private static final CommandException BAD_KEY_COUNT =
      new CommandException("ERR invalid numkeys value");

  private final SetOptions options = new SetOptions();

  void get(Call call) {
    reply(call, call.find(1, Access.READ, ValueType.STRING));
  }

  private static void reply(Call call, long handle) {
    if (handle == Keyspace.ABSENT) {
      call.reply().nil();
    } else {
      call.replyString(handle, 0, call.keys().length(handle));
    }
  }

  private static void replyBeforeChange(Call call, long handle) {
    if (handle != Keyspace.ABSENT) {
      call.checkReply(Call.bulkBytes(call.keys().length(handle)));
    }
    reply(call, handle);
  }

  void set(Call call) {
    options.read(call, 3, true);
    long expiryTime = options.expiryTime(call, "set");
    Condition condition = options.condition;
    if (!options.nx && !options.xx && !options.get && !options.keepTtl && condition == null) {
      store(call, 2, expiryTime, options.hasExpiry());
      call.reply().ok();
      return;
    }
    long handle =
        options.get || condition != null
            ? call.find(1, Access.READ, ValueType.STRING)
            : call.find(1, Access.WRITE);
    boolean exists = handle != Keyspace.ABSENT;
    boolean skipped =
        condition != null
            ? !condition.isMet(call, handle, options.operand)
            : options.nx && exists || options.xx && !exists;
    if (options.get) {
      replyBeforeChange(call, handle);
    } else if (skipped) {
      call.reply().nil();
    }
    if (skipped) {
      return;
    }
    if (options.keepTtl && exists) {
      expiryTime = call.keys().expiryTime(handle);
    }
    store(call, 2, expiryTime, options.hasExpiry());
    if (!options.get) {
      call.reply().ok();
    }
  }

  /**
   * Stores an argument as the key's value. {@code expiring} is true if the command sets a new TTL.
   * The TTL is then written to the append-only log as an absolute time.
   */
  private static void store(Call call, int argument, long expiryTime, boolean expiring) {
    call.set(1, argument, expiryTime);
    call.changed(KeyEvent.STRING, "set", 1);
    if (expiring) {
      call.event(call.keys(), KeyEvent.GENERIC, "expire", 1);
      journalSet(call, 1, call.element(argument), expiryTime);
    }
  }

  void setExpiring(Call call, long unitMs, String command) {
    long expiryTime = SetOptions.expiryTime(call, 2, unitMs, true, command);
    store(call, 3, expiryTime, true);
    call.reply().ok();
  }

  void setNew(Call call) {
    boolean exists = call.find(1, Access.WRITE) != Keyspace.ABSENT;
    if (!exists) {
      store(call, 2, Keyspace.NO_EXPIRY, false);
    }
    call.reply().integer(exists ? 0 : 1);
  }

  void getAndSet(Call call) {
    replyBeforeChange(call, call.find(1, Access.READ, ValueType.STRING));
    store(call, 2, Keyspace.NO_EXPIRY, false);
  }

  void getAndRemove(Call call) {
    long handle = call.find(1, Access.READ, ValueType.STRING);
    replyBeforeChange(call, handle);
    if (handle != Keyspace.ABSENT) {
      remove(call, handle);
    } else {
      Arguments args = call.arguments();
      call.effects().deletedMissingKey(call.keys(), args.array(), args.offset(1), args.length(1));
    }
  }

  static void remove(Call call, long handle) {
    call.keys().remove(handle);
    call.changed(KeyEvent.GENERIC, "del", 1);
    call.journal(Arguments.of(DEL, call.arguments().copy(1)));
  }

  /** Runs {@code DELEX}, which deletes a key, optionally only if its value meets a condition. */
  void removeIf(Call call) {
    if (call.count() != 2 && call.count() != 4) {
      throw CommandErrors.wrongNumberOfArguments("delex");
    }
    long handle = call.find(1, Access.WRITE);
    boolean shouldRemove = handle != Keyspace.ABSENT;
    if (shouldRemove && call.count() == 4) {
      if (call.keys().type(handle) != ValueType.STRING) {
        throw new CommandException("ERR Key should be of string type if conditions are specified");
      }
      Condition condition = Condition.at(call.arguments(), 2);
      if (condition == null) {
        throw new CommandException("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
      }
      shouldRemove = condition.isMet(call, handle, 3);
    }
    removeAndReply(call, handle, shouldRemove);
  }

  /** Runs {@code DELIFEQ}, which deletes a key if its value equals the given value. */
  void removeIfEqual(Call call) {
    long handle = call.find(1, Access.WRITE, ValueType.STRING);
    removeAndReply(call, handle, Condition.IFEQ.isMet(call, handle, 2));
  }

  private static void removeAndReply(Call call, long handle, boolean shouldRemove) {
    if (shouldRemove) {
      remove(call, handle);
    }
    call.reply().integer(shouldRemove ? 1 : 0);
  }

  void digest(Call call) {
    long handle = call.find(1, Access.READ, ValueType.STRING);
    if (handle == Keyspace.ABSENT) {
      call.reply().nil();
    } else {
      call.reply().bulk(Condition.digest(call.keys(), handle));
    }
  }

  void getAndExpire(Call call) {
    options.read(call, 2, false);
    long handle = call.find(1, Access.READ, ValueType.STRING);
    if (handle == Keyspace.ABSENT) {
      call.reply().nil();
      return;
    }
    long expiryTime = options.expiryTime(call, "getex");
    replyBeforeChange(call, handle);
    byte[] key = call.arguments().copy(1);
    if (options.hasExpiry() && expiryTime <= call.now()) {
      call.keys().remove(handle);
      call.changed(KeyEvent.GENERIC, "del", 1);
      call.journal(Arguments.of(DEL, key));
    } else if (options.hasExpiry()) {
      call.keys().expiryTime(handle, expiryTime);
      call.changed(KeyEvent.GENERIC, "expire", 1);
      call.journal(Arguments.of(PEXPIREAT, key, Long.toString(expiryTime).getBytes(US_ASCII)));
    } else if (options.persist && call.keys().expiryTime(handle) != Keyspace.NO_EXPIRY) {
      call.keys().expiryTime(handle, Keyspace.NO_EXPIRY);
      call.changed(KeyEvent.GENERIC, "persist", 1);
      call.journal(Arguments.of(PERSIST, key));
    }
  }

  void getMany(Call call) {
    call.reply().array(call.count() - 1);
    Keyspace keys = call.keys();
    keys.prefetch(call.arguments(), 1, 1);
    for (int i = 1; i < call.count(); i++) {
      long handle = call.find(i, Access.READ);
      boolean string = handle != Keyspace.ABSENT && keys.type(handle) == ValueType.STRING;
      reply(call, string ? handle : Keyspace.ABSENT);
    }
  }

  void setMany(Call call) {
    checkPairs(call, "mset");
    setPairs(call);
    call.reply().ok();
  }

  void setManyNew(Call call) {
    checkPairs(call, "msetnx");
    for (int i = 1; i < call.count(); i += 2) {
      if (call.find(i, Access.WRITE) != Keyspace.ABSENT) {
        call.reply().integer(0);
        return;
      }
    }
    setPairs(call);
    call.reply().integer(1);
  }

  /** Runs {@code MSETEX}. Each key is journaled as a {@code SET}. */
  void setManyExpiring(Call call) {
    long keys = call.integer(1, BAD_KEY_COUNT);
    if (keys < 1 || keys > Integer.MAX_VALUE) {
      throw BAD_KEY_COUNT;
    }
    if (2 + 2 * keys > call.count()) {
      throw new CommandException("ERR wrong number of key-value pairs");
    }
    int end = 2 + 2 * (int) keys;
    options.read(call, end, true);
    if (options.get || options.condition != null) {
      throw CommandErrors.SYNTAX;
    }
    long requested = options.expiryTime(call, "msetex");
    for (int i = 2; i < end && (options.nx || options.xx); i += 2) {
      if (options.xx == (call.find(i, Access.WRITE) == Keyspace.ABSENT)) {
        call.reply().integer(0);
        return;
      }
    }
    for (int i = 2; i < end; i += 2) {
      long kept = options.keepTtl ? call.find(i, Access.WRITE) : Keyspace.ABSENT;
      long expiryTime = kept == Keyspace.ABSENT ? requested : call.keys().expiryTime(kept);
      call.set(i, i + 1, expiryTime);
      call.changed(KeyEvent.STRING, "set", i);
      if (options.hasExpiry()) {
        call.event(call.keys(), KeyEvent.GENERIC, "expire", i);
      }
      journalSet(call, i, call.element(i + 1), expiryTime);
    }
    call.reply().integer(1);
  }

  static void journalSet(Call call, int key, View value, long expiryTime) {
    if (!call.hasJournal()) {
      return;
    }
    Arguments args = call.arguments();
    call.journal(
        expiryTime == Keyspace.NO_EXPIRY
            ? Arguments.of(SET, args.copy(key), value.copy())
            : Arguments.of(
                SET,
                args.copy(key),
                value.copy(),
                SetOptions.PXAT_BYTES,
                Long.toString(expiryTime).getBytes(US_ASCII)));
  }

  private static void checkPairs(Call call, String command) {
    if (call.count() % 2 == 0) {
      throw CommandErrors.wrongNumberOfArguments(command);
    }
  }

  private static void setPairs(Call call) {
    call.keys().prefetch(call.arguments(), 1, 2);
    for (int i = 1; i < call.count(); i += 2) {
      call.set(i, i + 1, Keyspace.NO_EXPIRY);
      call.changed(KeyEvent.STRING, "set", i);
    }
  }
}
