package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The commands that set or remove the TTL of hash fields, as in Redis 7.4. */
final class FieldTtlWrites {

  /**
   * The condition that a field's current expiry time must meet for the new expiry time to be set.
   */
  private enum Condition {
    ALWAYS,
    NX,
    XX,
    GT,
    LT
  }

  private static final long SECOND_MS = 1000;
  private static final int NO_FIELD = -2;
  private static final int CONDITION_NOT_MET = 0;
  private static final int SET = 1;
  private static final int DELETED = 2;
  private static final CommandException NEGATIVE =
      new CommandException("ERR invalid expire time, must be >= 0");
  private static final CommandException NO_FIELDS =
      new CommandException("ERR Parameter `numFields` should be greater than 0");
  private static final Word NX = Word.of("NX");
  private static final Word XX = Word.of("XX");
  private static final Word GT = Word.of("GT");
  private static final Word LT = Word.of("LT");
  private static final byte[] HPEXPIREAT = "HPEXPIREAT".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] HDEL = "HDEL".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FIELDS = "FIELDS".getBytes(StandardCharsets.US_ASCII);

  private final Hashes hashes;

  FieldTtlWrites(Hashes hashes) {
    this.hashes = hashes;
  }

  void expire(Call call) {
    set(call, "hexpire", SECOND_MS, call.now());
  }

  void expireMs(Call call) {
    set(call, "hpexpire", 1, call.now());
  }

  void expireAt(Call call) {
    set(call, "hexpireat", SECOND_MS, 0);
  }

  void expireAtMs(Call call) {
    set(call, "hpexpireat", 1, 0);
  }

  private void set(Call call, String name, long unitMs, long fromMs) {
    View field = new View();
    long handle = hashes.find(call, Access.WRITE);
    long expiryTime = expiryTime(call, 2, name, unitMs, fromMs);
    Condition condition = condition(call.arguments());
    int first = FieldList.first(call, condition == Condition.ALWAYS ? 3 : 4, NO_FIELDS);
    if (handle == Keyspace.ABSENT) {
      FieldList.replyNoFields(call, first);
      return;
    }
    HashValue hash = Hashes.at(call, handle);
    List<byte[]> changed = new ArrayList<>();
    List<byte[]> deleted = new ArrayList<>();
    call.reply().array(call.count() - first);
    for (int i = first; i < call.count(); i++) {
      int code = set(hash, field.of(call.arguments(), i), expiryTime, condition);
      if (code == SET && expiryTime <= call.now()) {
        code = DELETED;
        hash.remove(field);
      }
      if (code == SET) {
        changed.add(field.copy());
      } else if (code == DELETED) {
        deleted.add(field.copy());
      }
      call.reply().integer(code);
    }
    reportChanges(call, changed, deleted, expiryTime);
    if (!changed.isEmpty() || !deleted.isEmpty()) {
      call.finishUpdate(1, handle, hash);
    }
    if (hash.hasTtls()) {
      hashes.scheduleExpiry(call, hash);
    }
  }

  private int set(HashValue hash, View field, long expiryTime, Condition condition) {
    if (!hash.find(field, new View())) {
      return NO_FIELD;
    }
    long before = hash.expiryTime(field);
    boolean hadTtl = before != Keyspace.NO_EXPIRY;
    boolean allowed =
        switch (condition) {
          case ALWAYS -> true;
          case NX -> !hadTtl;
          case XX -> hadTtl;
          case GT -> hadTtl && expiryTime > before;
          case LT -> !hadTtl || expiryTime < before;
        };
    if (!allowed) {
      return CONDITION_NOT_MET;
    }
    hash.expiryTime(field, expiryTime);
    return SET;
  }

  /** Parses the argument at {@code index} as a time after {@code fromMs}. */
  static long expiryTime(Call call, int index, String name, long unitMs, long fromMs) {
    long time = call.integer(index);
    if (time < 0) {
      throw NEGATIVE;
    }
    if (time > HashValue.LATEST_EXPIRY_MS / unitMs
        || time * unitMs > HashValue.LATEST_EXPIRY_MS - fromMs) {
      throw CommandErrors.invalidExpireTime(name);
    }
    return time * unitMs + fromMs;
  }

  private static Condition condition(Arguments arguments) {
    if (arguments.is(3, NX)) {
      return Condition.NX;
    }
    if (arguments.is(3, XX)) {
      return Condition.XX;
    }
    if (arguments.is(3, GT)) {
      return Condition.GT;
    }
    return arguments.is(3, LT) ? Condition.LT : Condition.ALWAYS;
  }

  /**
   * Publishes keyspace events and writes the changes to the append-only log. A new expiry time is
   * logged as an absolute time. A field that was deleted because its new expiry time was in the
   * past is logged as {@code HDEL}.
   */
  static void reportChanges(
      Call call, List<byte[]> changed, List<byte[]> deleted, long expiryTime) {
    byte[] key = call.arguments().copy(1);
    if (!changed.isEmpty()) {
      journalExpiry(call, changed, expiryTime);
      call.changed(KeyEvent.HASH, "hexpire", 1);
      call.dirty(changed.size() - 1);
    }
    if (!deleted.isEmpty()) {
      List<byte[]> request = new ArrayList<>(List.of(HDEL, key));
      request.addAll(deleted);
      call.journal(Arguments.of(request.toArray(byte[][]::new)));
      call.changed(KeyEvent.HASH, "hdel", 1);
      call.dirty(deleted.size() - 1);
    }
  }

  static void journalExpiry(Call call, List<byte[]> fields, long expiryTime) {
    journalFields(call, List.of(HPEXPIREAT, call.arguments().copy(1), ascii(expiryTime)), fields);
  }

  /** Journals a request that consists of {@code start} and a {@link FieldList}. */
  static void journalFields(Call call, List<byte[]> start, List<byte[]> fields) {
    List<byte[]> request = new ArrayList<>(start);
    request.add(FIELDS);
    request.add(ascii(fields.size()));
    request.addAll(fields);
    call.journal(Arguments.of(request.toArray(byte[][]::new)));
  }

  private static byte[] ascii(long number) {
    return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
  }

  void persist(Call call) {
    View field = new View();
    long handle = hashes.find(call, Access.WRITE);
    int first = FieldList.first(call, 2, FieldList.NOT_POSITIVE);
    if (handle == Keyspace.ABSENT) {
      FieldList.replyNoFields(call, first);
      return;
    }
    HashValue hash = Hashes.at(call, handle);
    int persisted = 0;
    call.reply().array(call.count() - first);
    for (int i = first; i < call.count(); i++) {
      if (!hash.find(field.of(call.arguments(), i), new View())) {
        call.reply().integer(NO_FIELD);
      } else if (hash.persist(field)) {
        persisted++;
        call.reply().integer(1);
      } else {
        call.reply().integer(-1);
      }
    }
    if (persisted > 0) {
      call.changed(KeyEvent.HASH, "hpersist", 1);
      call.dirty(persisted - 1);
      call.keys().touch(handle);
    }
  }
}
