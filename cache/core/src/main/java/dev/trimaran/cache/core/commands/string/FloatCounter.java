package dev.trimaran.cache.core.commands.string;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.text.LongDouble;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;

/**
 * Implements {@code INCRBYFLOAT}. As in Redis, the sum is computed with the precision of C's {@code
 * long double}.
 */
final class FloatCounter {

  private static final byte[] SET = "SET".getBytes(US_ASCII);
  private static final byte[] KEEPTTL = "KEEPTTL".getBytes(US_ASCII);

  private final StringValue value = new StringValue();

  /**
   * Runs {@code INCRBYFLOAT}. The result is written to the append-only log and to replicas as a
   * {@code SET}, because repeating the addition on another machine might round differently.
   */
  void incrementBy(Call call) {
    Keyspace keys = call.keys();
    Arguments args = call.arguments();
    long handle = call.find(1, Access.WRITE, ValueType.STRING);
    LongDouble before = LongDouble.ZERO;
    boolean finite = true;
    long expiryTime = Keyspace.NO_EXPIRY;
    if (handle != Keyspace.ABSENT) {
      byte[] array = keys.array(handle);
      finite = !LongDouble.isInfinite(array, keys.offset(handle), keys.length(handle));
      before = finite ? number(array, keys.offset(handle), keys.length(handle)) : before;
      expiryTime = keys.expiryTime(handle);
    }
    boolean infinite = LongDouble.isInfinite(args.array(), args.offset(2), args.length(2));
    LongDouble increment =
        infinite ? LongDouble.ZERO : number(args.array(), args.offset(2), args.length(2));
    LongDouble sum = finite && !infinite ? LongDouble.add(before, increment) : null;
    if (sum == null) {
      throw CommandErrors.NAN_OR_INFINITY;
    }
    byte[] text = LongDouble.text(sum);
    keys.set(
        args.array(), args.offset(1), args.length(1), value.of(text, 0, text.length), expiryTime);
    call.journal(Arguments.of(SET, args.copy(1), text, KEEPTTL));
    call.changed(KeyEvent.STRING, "incrbyfloat", 1);
    call.reply().bulk(text);
  }

  private static LongDouble number(byte[] array, int offset, int length) {
    LongDouble number = LongDouble.parse(array, offset, length);
    if (number == null) {
      throw CommandErrors.NOT_A_FLOAT;
    }
    return number;
  }
}
