package dev.trimaran.cache.core.commands.string;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.text.LongDouble;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Objects;

/**
 * One call of {@code INCREX}, which increments a number within bounds and sets its TTL. Integers
 * are also computed as {@link LongDouble}s, whose 64-bit mantissa holds the sum and the difference
 * of any two integers exactly. The result is journaled as a {@code SET}.
 */
final class BoundedIncrement {

  private static final Word BYINT = Word.of("BYINT");
  private static final Word BYFLOAT = Word.of("BYFLOAT");
  private static final Word LBOUND = Word.of("LBOUND");
  private static final Word UBOUND = Word.of("UBOUND");
  private static final Word SATURATE = Word.of("SATURATE");
  private static final Word PERSIST = Word.of("PERSIST");
  private static final Word ENX = Word.of("ENX");

  private static final LongDouble ONE = LongDouble.of(1);
  private static final LongDouble MIN_INTEGER = LongDouble.of(-0x1p63);
  private static final LongDouble MAX_INTEGER =
      Objects.requireNonNull(LongDouble.add(MIN_INTEGER, ONE)).negate();

  private final Call call;
  private final SetOptions expiry = new SetOptions();
  private LongDouble increment = ONE;
  private boolean hasIncrement;
  private boolean isFloat;
  private boolean saturates;
  private boolean keepsExistingTtl;

  // The indexes of the arguments with the bounds, or 0.
  private int lowerAt;
  private int upperAt;

  BoundedIncrement(Call call) {
    this.call = call;
  }

  void run() {
    readOptions();
    LongDouble min = isFloat ? LongDouble.MAX.negate() : MIN_INTEGER;
    LongDouble max = isFloat ? LongDouble.MAX : MAX_INTEGER;
    LongDouble lower = lowerAt == 0 ? min : number(call.element(lowerAt), "LBOUND");
    LongDouble upper = upperAt == 0 ? max : number(call.element(upperAt), "UBOUND");
    if (lower.isGreaterThan(upper)) {
      throw new CommandException("ERR LBOUND can't be greater than UBOUND");
    }
    if (keepsExistingTtl && !expiry.hasExpiry()) {
      throw new CommandException("ERR ENX flag requires an expiration");
    }
    long expiryTime = expiry.expiryTime(call, "increx");
    long handle = call.find(1, Access.WRITE, ValueType.STRING);
    LongDouble before = handle == Keyspace.ABSENT ? LongDouble.ZERO : value(handle);
    LongDouble after = LongDouble.add(before, increment);
    if (after == null || after.isGreaterThan(upper) || lower.isGreaterThan(after)) {
      if (!saturates) {
        reply(before, LongDouble.ZERO);
        return;
      }
      boolean isAbove = after == null ? !increment.negative() : after.isGreaterThan(upper);
      after = isAbove ? upper : lower;
    }
    LongDouble applied = LongDouble.add(after, before.negate());
    if (applied == null || applied.isGreaterThan(max) || min.isGreaterThan(applied)) {
      throw new CommandException(
          "ERR applied increment would " + (isFloat ? "be Infinity" : "overflow"));
    }
    store(handle, LongDouble.text(after), expiryTime);
    reply(after, applied);
  }

  /** Unlike {@code SET}, the command rejects a repeated option. */
  private void readOptions() {
    Arguments args = call.arguments();
    for (int i = 2; i < call.count(); i++) {
      boolean hasValue = i + 1 < call.count();
      boolean hasTtlOption = expiry.persist || expiry.hasExpiry();
      if (hasValue && !hasIncrement && (args.is(i, BYINT) || args.is(i, BYFLOAT))) {
        hasIncrement = true;
        isFloat = args.is(i, BYFLOAT);
        increment = number(call.element(++i), "Increment");
        requireFinite(increment, "BYFLOAT increment");
      } else if (hasValue && lowerAt == 0 && args.is(i, LBOUND)) {
        lowerAt = ++i;
      } else if (hasValue && upperAt == 0 && args.is(i, UBOUND)) {
        upperAt = ++i;
      } else if (!saturates && args.is(i, SATURATE)) {
        saturates = true;
      } else if (!keepsExistingTtl && !expiry.persist && args.is(i, ENX)) {
        keepsExistingTtl = true;
      } else if (!keepsExistingTtl && !hasTtlOption && args.is(i, PERSIST)) {
        expiry.persist = true;
      } else if (hasValue && !hasTtlOption && expiry.parseExpiryOption(args, i)) {
        i++;
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
  }

  private LongDouble value(long handle) {
    Keyspace keys = call.keys();
    View text = new View().of(keys.array(handle), keys.offset(handle), keys.length(handle));
    LongDouble value = number(text, "value");
    requireFinite(value, "value");
    return value;
  }

  private LongDouble number(View text, String name) {
    if (!isFloat && !Numbers.isInteger(text.array(), text.offset(), text.length())) {
      throw new CommandException("ERR " + name + " is not an integer or out of range");
    }
    if (LongDouble.isInfinite(text.array(), text.offset(), text.length())) {
      return text.array()[text.offset()] == '-'
          ? LongDouble.INFINITY.negate()
          : LongDouble.INFINITY;
    }
    LongDouble number = LongDouble.parse(text.array(), text.offset(), text.length());
    if (number == null) {
      throw new CommandException("ERR " + name + " is not a valid float");
    }
    return number;
  }

  private static void requireFinite(LongDouble number, String name) {
    if (number.exponent() == LongDouble.INFINITY.exponent()) {
      throw new CommandException("ERR " + name + " cannot be Infinity");
    }
  }

  private void store(long handle, byte[] text, long requestedTime) {
    Keyspace keys = call.keys();
    long previousTime = handle == Keyspace.ABSENT ? Keyspace.NO_EXPIRY : keys.expiryTime(handle);
    boolean hadTtl = previousTime != Keyspace.NO_EXPIRY;
    boolean setsTtl = expiry.hasExpiry() && !(keepsExistingTtl && hadTtl);
    if (setsTtl && requestedTime <= call.now()) {
      if (handle != Keyspace.ABSENT) {
        GetSetCommands.remove(call, handle);
      }
      return;
    }
    long expiryTime = setsTtl || expiry.persist ? requestedTime : previousTime;
    View key = call.element(1);
    StringValue value = new StringValue().of(text, 0, text.length);
    keys.set(key.array(), key.offset(), key.length(), value, expiryTime);
    GetSetCommands.journalSet(call, 1, new View().of(text), expiryTime);
    call.changed(KeyEvent.STRING, isFloat ? "incrbyfloat" : "incrby", 1);
    if (setsTtl || (expiry.persist && hadTtl)) {
      call.event(keys, KeyEvent.GENERIC, setsTtl ? "expire" : "persist", 1);
    }
  }

  private void reply(LongDouble... numbers) {
    call.reply().array(numbers.length);
    for (LongDouble number : numbers) {
      byte[] text = LongDouble.text(number);
      if (isFloat) {
        call.reply().number(text);
      } else {
        call.reply().integer(Numbers.parse(text, 0, text.length));
      }
    }
  }
}
