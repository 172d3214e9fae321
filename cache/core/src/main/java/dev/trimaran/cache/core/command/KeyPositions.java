package dev.trimaran.cache.core.command;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.text.Numbers;
import java.util.ArrayList;
import java.util.List;

/** Which arguments of a request are keys, by the {@link KeySpec}s of its command. */
public final class KeyPositions {

  private KeyPositions() {}

  /** The index of the first key; 0 where there is none. Most commands need no list for this. */
  public static int first(CommandSpec spec, Arguments request) {
    if (spec.keys().isEmpty()) {
      return 0;
    }
    KeySpec one = spec.keys().getFirst();
    if (one.isRange() && one.use() != KeyUse.CHANNEL && one.at() < request.count()) {
      return one.at();
    }
    List<KeyArgument> all = of(spec, request);
    return all.isEmpty() ? 0 : all.getFirst().index();
  }

  /** Whether a command never names more than one key. */
  public static boolean hasOne(CommandSpec spec) {
    return spec.keys().size() == 1
        && spec.keys().getFirst().isRange()
        && spec.keys().getFirst().at() == spec.keys().getFirst().last();
  }

  /** The keys in their order; none where the request is not well formed. */
  public static List<KeyArgument> of(CommandSpec spec, Arguments request) {
    List<KeyArgument> found = new ArrayList<>();
    for (KeySpec each : spec.keys()) {
      if (!each.isComplete()) {
        return KeyOptions.of(spec, request);
      }
      if (each.use() != KeyUse.CHANNEL && !add(each, request, found)) {
        return List.of();
      }
    }
    return found;
  }

  private static boolean add(KeySpec spec, Arguments request, List<KeyArgument> found) {
    int first = spec.counted() ? spec.at() + 1 : spec.at();
    long last = spec.last() < 0 ? request.count() + spec.last() : spec.last();
    if (spec.counted()) {
      last = spec.at() + number(request, spec.at());
    }
    boolean isAbsent = spec.last() == -1 && last == first - 1 && !found.isEmpty();
    if (isAbsent) {
      return true; // PFMERGE without sources: its first key is one all the same
    }
    if (last < first || last >= request.count()) {
      return false;
    }
    for (int i = first; i <= last; i += spec.step()) {
      found.add(new KeyArgument(i, spec.use()));
    }
    return true;
  }

  /** The number that an argument is, 0 where it is none or too large for a request. */
  private static long number(Arguments request, int index) {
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
