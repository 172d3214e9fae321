package dev.trimaran.cache.core.commands.spec;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.List;

/** Finds the key arguments of a request, using the {@link KeySpec}s of its command. */
public final class KeyPositions {

  private KeyPositions() {}

  /**
   * Returns the index of the first key, or 0 if there is none. For most commands, this method does
   * not allocate memory.
   */
  public static int first(CommandSpec spec, Arguments request) {
    if (spec.keys().isEmpty()) {
      return 0;
    }
    KeySpec firstSpec = spec.keys().getFirst();
    if (firstSpec.isRange()
        && firstSpec.use() != KeyUse.CHANNEL
        && firstSpec.at() < request.count()) {
      return firstSpec.at();
    }
    List<KeyArgument> keys = of(spec, request);
    return keys.isEmpty() ? 0 : keys.getFirst().index();
  }

  /** Returns whether the command never has more than one key. */
  public static boolean hasSingleKey(CommandSpec spec) {
    return spec.keys().size() == 1
        && spec.keys().getFirst().isRange()
        && spec.keys().getFirst().at() == spec.keys().getFirst().last();
  }

  /** Returns the keys in argument order, or an empty list if the request is malformed. */
  public static List<KeyArgument> of(CommandSpec spec, Arguments request) {
    KeyRuns found = new KeyRuns();
    for (KeySpec each : spec.keys()) {
      if (!each.isIndependentOfOptions()) {
        return KeyOptions.of(spec, request);
      }
      if (each.use() != KeyUse.CHANNEL && !add(each, request, found)) {
        return List.of();
      }
    }
    return found;
  }

  private static boolean add(KeySpec spec, Arguments request, KeyRuns found) {
    int first = spec.counted() ? spec.at() + 1 : spec.at();
    long last = spec.last() < 0 ? request.count() + spec.last() : spec.last();
    if (spec.counted()) {
      last = spec.at() + spec.step() * keyCount(request, spec.at());
    }
    boolean isAbsent = spec.last() == -1 && last == first - 1 && !found.isEmpty();
    if (isAbsent) {
      return true; // PFMERGE without sources still has its destination key.
    }
    if (last < first || last >= request.count()) {
      return false;
    }
    found.addRun(first, (int) last, spec);
    return true;
  }

  /**
   * Parses an argument as a key count, capped at {@code Integer.MAX_VALUE}. Returns 0 if the
   * argument is missing or is not an integer.
   */
  private static long keyCount(Arguments request, int index) {
    if (index >= request.count()) {
      return 0;
    }
    byte[] array = request.array();
    int offset = request.offset(index);
    int length = request.length(index);
    if (!Numbers.isInteger(array, offset, length)) {
      return 0;
    }
    return Math.min(Integer.MAX_VALUE, Numbers.parse(array, offset, length));
  }
}
