package dev.trimaran.cache.core.commands.scan;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.packed.PackedTable;
import dev.trimaran.cache.core.store.packed.View;

/**
 * Helpers for commands such as {@code SRANDMEMBER}: parsing the count argument and selecting random
 * elements.
 */
public final class Sample {

  /** The maximum estimated size of a reply, in bytes, when the client allows repeated elements. */
  private static final long MAX_BYTES = 1L << 30;

  private static final CommandException OUT_OF_RANGE =
      new CommandException("ERR value is out of range");
  private static final CommandException OUT_OF_BOUNDS =
      new CommandException(
          "ERR value is out of range, value must between "
              + -Long.MAX_VALUE
              + " and "
              + Long.MAX_VALUE);
  private static final View EMPTY = new View();

  private Sample() {}

  /**
   * Parses a count argument. A negative count means that the same element may be returned more than
   * once.
   */
  public static long count(Call call, int index) {
    long count = call.integer(index);
    if (count == Long.MIN_VALUE) {
      throw OUT_OF_BOUNDS;
    }
    return count;
  }

  /**
   * Validates the count for a reply that contains two values per element. Throws the error reply if
   * twice the count would overflow.
   */
  public static void checkPairs(long count) {
    if (count < -(Long.MAX_VALUE / 2) || count > Long.MAX_VALUE / 2) {
      throw OUT_OF_RANGE;
    }
  }

  /**
   * Returns the number of elements to select for a negative count argument, which is the absolute
   * value of the count. Throws a {@link CommandException} if a reply with that many elements would
   * be too large.
   */
  public static int draws(long count, CollectionValue collection) {
    long bytesPerElement = collection.bytes() / collection.size() + 1;
    if (-count > MAX_BYTES / bytesPerElement) {
      throw OUT_OF_RANGE;
    }
    return (int) -count;
  }

  /**
   * Visits {@code wanted} distinct random elements. If the collection has {@code wanted} elements
   * or fewer, visits all of them.
   */
  public static void distinct(
      Sampleable from, long wanted, Call call, PackedTable.Visitor visitor) {
    Randomness randomness = call.randomness();
    int size = from.size();
    if (wanted > size / 3) {
      selectInOnePass(from, wanted, randomness, visitor);
      return;
    }
    PackedTable seen = new PackedTable(randomness.nextLong());
    View element = new View();
    View value = new View();
    while (seen.size() < wanted) {
      from.random(randomness, element, value);
      call.memory().resizeResult(seen.bytes() + element.length());
      if (seen.put(element, EMPTY)) {
        visitor.visit(element, value);
      }
    }
  }

  /**
   * Selects distinct random elements in one pass, using selection sampling (Knuth, The Art of
   * Computer Programming, volume 2, section 3.4.2, algorithm S).
   */
  private static void selectInOnePass(
      Sampleable from, long wanted, Randomness randomness, PackedTable.Visitor visitor) {
    long[] remaining = {Math.min(wanted, from.size()), from.size()};
    from.forEach((element, value) -> {
      if (remaining[0] == remaining[1]
          || remaining[0] > 0 && randomness.nextInt((int) remaining[1]) < remaining[0]) {
        visitor.visit(element, value);
        remaining[0]--;
      }
      remaining[1]--;
    });
  }
}
