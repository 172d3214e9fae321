package dev.trimaran.cache.core.commands.dump;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.Handler;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import dev.trimaran.cache.core.store.packed.CommandMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.cache.core.store.rdb.RdbInput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import dev.trimaran.cache.core.store.rdb.RdbVersion;

/** Implements {@code RESTORE}, which creates a key from a value serialized by {@code DUMP}. */
final class Restore implements Handler {

  private static final Word REPLACE = Word.of("REPLACE");
  private static final Word ABSTTL = Word.of("ABSTTL");
  private static final Word IDLETIME = Word.of("IDLETIME");
  private static final Word FREQ = Word.of("FREQ");
  private static final CommandException KEY_EXISTS =
      new CommandException("BUSYKEY Target key name already exists.");
  private static final CommandException BAD_TTL =
      new CommandException("ERR Invalid TTL value, must be >= 0");
  private static final CommandException BAD_IDLE_TIME =
      new CommandException("ERR Invalid IDLETIME value, must be >= 0");
  private static final CommandException BAD_FREQUENCY =
      new CommandException("ERR Invalid FREQ value, must be >= 0 and <= 255");
  private static final CommandException BAD_CHECKSUM =
      new CommandException("ERR DUMP payload version or checksum are wrong");
  private static final CommandException BAD_DATA = new CommandException("ERR Bad data format");
  private static final int MAX_FREQUENCY = 255;

  private final ValueLimits limits;

  Restore(ValueLimits limits) {
    this.limits = limits;
  }

  @Override
  public void run(Call call) {
    Options options = Options.read(call);
    if (!options.replace && call.find(1, Access.PEEK) != Keyspace.ABSENT) {
      throw KEY_EXISTS;
    }
    long ttl = call.integer(2);
    if (ttl < 0) {
      throw BAD_TTL;
    }
    Arguments args = call.arguments();
    if (!RdbInput.hasValidFooter(args.array(), args.offset(3), args.length(3))) {
      throw BAD_CHECKSUM;
    }
    Object value = value(call);
    CommandMemory memory = call.memory();
    memory.resizeResult(0);
    memory.reserve(
        value instanceof byte[] string ? 2L * string.length : ((CollectionValue) value).bytes());
    byte[] payload = call.hasJournal() ? journaledPayload(call, value) : null;
    if (payload != null) {
      memory.resizeResult(2L * payload.length);
      memory.reserveJournal(payload.length);
    }
    long existing = call.find(1, Access.PEEK);
    if (existing != Keyspace.ABSENT) {
      call.keys().remove(existing);
    }
    long expiryTime = ttl == 0 ? Keyspace.NO_EXPIRY : options.absolute ? ttl : call.now() + ttl;
    if (ttl != 0 && expiryTime <= call.now()) {
      if (existing != Keyspace.ABSENT) {
        call.changed(KeyEvent.GENERIC, "del", 1);
        call.journal(Arguments.of("DEL".getBytes(US_ASCII), args.copy(1)));
      }
    } else {
      store(call, value, expiryTime);
      long handle = call.find(1, Access.PEEK);
      if (handle != Keyspace.ABSENT) {
        call.keys().restoreAccessStats(handle, options.idleSeconds, options.frequency);
      }
      call.changed(KeyEvent.GENERIC, "restore", 1);
      if (payload != null) {
        journal(call, Math.max(0, expiryTime), payload);
      }
    }
    call.reply().ok();
  }

  /**
   * Decodes the serialized value in the request. Returns a {@code byte[]} if the value is a string,
   * and a {@link CollectionValue} otherwise.
   */
  private Object value(Call call) {
    Arguments args = call.arguments();
    RdbInput in = new RdbInput(args.array(), args.offset(3), args.length(3));
    try {
      int type = in.type();
      String unsupported = RdbType.unsupported(type, in.version());
      if (unsupported != null) {
        throw new CommandException("ERR Bad data format: unsupported " + unsupported);
      }
      Object value =
          type == RdbType.STRING
              ? in.beforeString(call.memory()::resizeResult).string()
              : new Deserializer(limits, call.randomness().nextLong(), call.memory()::resizeResult)
                  .collection(type, in);
      if (!in.atEnd()
          || value instanceof CollectionValue collection && !collection.shouldKeepKey()) {
        throw BAD_DATA;
      }
      return value;
    } catch (BadPayloadException e) {
      throw BAD_DATA;
    }
  }

  private static void store(Call call, Object value, long expiryTime) {
    Arguments args = call.arguments();
    if (value instanceof CollectionValue collection) {
      call.put(1, collection, expiryTime);
    } else {
      byte[] bytes = (byte[]) value;
      StringValue string = new StringValue().of(bytes, 0, bytes.length);
      call.keys().set(args.array(), args.offset(1), args.length(1), string, expiryTime);
    }
  }

  /**
   * Writes the request to the append-only log with an absolute expiry time, because a relative TTL
   * would restart each time the log is replayed.
   */
  private static void journal(Call call, long expiryTime, byte[] payload) {
    Arguments args = call.arguments();
    call.journal(
        Arguments.of(
            "RESTORE".getBytes(US_ASCII),
            args.copy(1),
            Long.toString(expiryTime).getBytes(US_ASCII),
            payload,
            "REPLACE".getBytes(US_ASCII),
            "ABSTTL".getBytes(US_ASCII)));
  }

  /**
   * Returns a payload that a replica of release 0.8.0 can read too. That release lacks newer
   * encodings, such as compact hashes.
   */
  private static byte[] journaledPayload(Call call, Object value) {
    Arguments args = call.arguments();
    RdbInput in = new RdbInput(args.array(), args.offset(3), args.length(3));
    int type = in.type();
    if (in.version() <= RdbVersion.REDIS_7_0
        && type <= RdbType.HASH_WITH_TTLS
        && type != RdbType.HASH_ZIPMAP) {
      call.memory().resizeResult(args.length(3));
      return args.copy(3);
    }
    return value instanceof byte[] string
        ? new Serializer(call.memory()).serialize(string, 0, string.length)
        : new Serializer(call.memory()).serialize((CollectionValue) value);
  }

  private record Options(boolean replace, boolean absolute, long idleSeconds, int frequency) {

    static Options read(Call call) {
      boolean replace = false;
      boolean absolute = false;
      long idle = -1;
      long frequency = -1;
      for (int i = 4; i < call.count(); i++) {
        boolean hasValue = i + 1 < call.count();
        if (call.arguments().is(i, REPLACE)) {
          replace = true;
        } else if (call.arguments().is(i, ABSTTL)) {
          absolute = true;
        } else if (hasValue && frequency < 0 && call.arguments().is(i, IDLETIME)) {
          idle = call.integer(++i);
          if (idle < 0) {
            throw BAD_IDLE_TIME;
          }
        } else if (hasValue && idle < 0 && call.arguments().is(i, FREQ)) {
          frequency = call.integer(++i);
          if (frequency < 0 || frequency > MAX_FREQUENCY) {
            throw BAD_FREQUENCY;
          }
        } else {
          throw CommandErrors.SYNTAX;
        }
      }
      return new Options(replace, absolute, idle, (int) frequency);
    }
  }
}
