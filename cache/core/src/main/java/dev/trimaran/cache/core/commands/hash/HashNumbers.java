package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.text.LongDouble;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import java.nio.charset.StandardCharsets;

/** Implements {@code HINCRBY} and {@code HINCRBYFLOAT}. */
final class HashNumbers {

  private static final CommandException NOT_AN_INTEGER =
      new CommandException("ERR hash value is not an integer");
  private static final CommandException NOT_A_FLOAT =
      new CommandException("ERR hash value is not a float");
  private static final CommandException INFINITE =
      new CommandException("ERR value is NaN or Infinity");
  private static final byte[] HSET = "HSET".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] HPEXPIREAT = "HPEXPIREAT".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FIELDS = "FIELDS".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] ONE = {'1'};

  private final Hashes hashes;
  private final ValueLimits limits;
  private final byte[] digits = new byte[Numbers.MAX_DIGITS];

  HashNumbers(Hashes hashes, ValueLimits limits) {
    this.hashes = hashes;
    this.limits = limits;
  }

  void add(Call call) {
    View value = new View();
    View field = new View();
    long increment = call.integer(3);
    long handle = hashes.find(call, Access.WRITE);
    HashValue hash = Hashes.atOrNew(call, handle);
    field.of(call.arguments(), 2);
    long before = 0;
    if (hash.find(field, value)) {
      if (!value.isInteger()) {
        throw NOT_AN_INTEGER;
      }
      before = value.integer();
    }
    long after = before + increment;
    if (((before ^ after) & (increment ^ after)) < 0) {
      throw CommandErrors.OVERFLOW;
    }
    hash.put(field, value.of(digits, 0, Numbers.write(after, digits, 0)), limits);
    Hashes.store(call, handle, hash, "hincrby");
    call.reply().integer(after);
  }

  void addFloat(Call call) {
    View value = new View();
    View field = new View();
    LongDouble increment =
        decimal(value.of(call.arguments(), 3), CommandErrors.NOT_A_FLOAT, INFINITE);
    long handle = hashes.find(call, Access.WRITE);
    HashValue hash = Hashes.atOrNew(call, handle);
    field.of(call.arguments(), 2);
    LongDouble before =
        hash.find(field, value)
            ? decimal(value, NOT_A_FLOAT, CommandErrors.NAN_OR_INFINITY)
            : LongDouble.ZERO;
    LongDouble sum = LongDouble.add(before, increment);
    if (sum == null) {
      throw CommandErrors.NAN_OR_INFINITY;
    }
    byte[] after = LongDouble.text(sum);
    hash.put(field, value.of(after), limits);
    Hashes.store(call, handle, hash, "hincrbyfloat");
    journal(call, hash, after);
    call.reply().bulk(after);
  }

  /**
   * Writes the result to the append-only log as {@code HSET}. Because {@code HSET} clears a field's
   * TTL, the field's expiry time is logged as well.
   */
  private void journal(Call call, HashValue hash, byte[] after) {
    byte[] key = call.arguments().copy(1);
    byte[] name = call.arguments().copy(2);
    call.journal(Arguments.of(HSET, key, name, after));
    long expiryTime = hash.expiryTime(new View().of(name));
    if (expiryTime != Keyspace.NO_EXPIRY) {
      byte[] atMs = Long.toString(expiryTime).getBytes(StandardCharsets.US_ASCII);
      call.journal(Arguments.of(HPEXPIREAT, key, atMs, FIELDS, ONE, name));
    }
  }

  private static LongDouble decimal(
      View text, CommandException invalidError, CommandException infiniteError) {
    if (LongDouble.isInfinite(text.array(), text.offset(), text.length())) {
      throw infiniteError;
    }
    LongDouble number = LongDouble.parse(text.array(), text.offset(), text.length());
    if (number == null) {
      throw invalidError;
    }
    return number;
  }
}
