package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.text.Numbers;

/**
 * The type of a bit field: {@code i1} to {@code i64}, or {@code u1} to {@code u63}.
 *
 * @param signed whether the most significant bit is a sign bit
 * @param width the width in bits
 */
record IntegerType(boolean signed, int width) {

  private static final CommandException INVALID =
      new CommandException(
          "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but"
              + " i64 is.");

  static IntegerType of(Call call, int index) {
    Arguments args = call.arguments();
    byte[] array = args.array();
    int offset = args.offset(index);
    int length = args.length(index);
    boolean signed = length > 0 && array[offset] == 'i';
    boolean unsigned = length > 0 && array[offset] == 'u';
    if ((!signed && !unsigned) || !Numbers.isInteger(array, offset + 1, length - 1)) {
      throw INVALID;
    }
    long width = Numbers.parse(array, offset + 1, length - 1);
    if (width < 1 || width > (signed ? Long.SIZE : Long.SIZE - 1)) {
      throw INVALID;
    }
    return new IntegerType(signed, (int) width);
  }

  long minValue() {
    return signed ? -1L << (width - 1) : 0;
  }

  long maxValue() {
    return signed ? ~minValue() : (1L << width) - 1;
  }

  /** Interprets the low {@code width} bits as a number of this type, ignoring all higher bits. */
  long wrap(long bits) {
    int unusedBits = Long.SIZE - width;
    return signed ? bits << unusedBits >> unusedBits : bits & maxValue();
  }
}
