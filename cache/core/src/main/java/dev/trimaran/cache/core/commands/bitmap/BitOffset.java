package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.packed.ValueLimits;

/** Parses bit offset arguments. */
final class BitOffset {

  private static final CommandException OUT_OF_RANGE =
      new CommandException("ERR bit offset is not an integer or out of range");

  private BitOffset() {}

  /**
   * Parses argument {@code index} as a bit offset. The offset must not lie beyond the maximum
   * length of a string.
   */
  static long of(Call call, int index, ValueLimits limits) {
    Arguments args = call.arguments();
    return parse(args.array(), args.offset(index), args.length(index), 1, limits);
  }

  /**
   * Parses argument {@code index} as a bit offset. The argument is either a plain number of bits or
   * has the form {@code #n}, which stands for {@code n * width} bits.
   */
  static long of(Call call, int index, int width, ValueLimits limits) {
    Arguments args = call.arguments();
    int offset = args.offset(index);
    int length = args.length(index);
    boolean scaled = length > 0 && args.array()[offset] == '#';
    return scaled
        ? parse(args.array(), offset + 1, length - 1, width, limits)
        : parse(args.array(), offset, length, 1, limits);
  }

  private static long parse(byte[] array, int offset, int length, int width, ValueLimits limits) {
    if (!Numbers.isInteger(array, offset, length)) {
      throw OUT_OF_RANGE;
    }
    long number = Numbers.parse(array, offset, length);
    if (number < 0 || number > limits.stringBytes() * 8 / width) {
      throw OUT_OF_RANGE;
    }
    long bit = number * width;
    if (bit >>> 3 >= limits.stringBytes()) {
      throw OUT_OF_RANGE;
    }
    return bit;
  }
}
