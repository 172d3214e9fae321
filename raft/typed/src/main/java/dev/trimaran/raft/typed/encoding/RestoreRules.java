package dev.trimaran.raft.typed.encoding;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.base.reflect.Containers;
import dev.trimaran.base.reflect.Difference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingDeque;
import org.jspecify.annotations.Nullable;

/** Also reports collections that are restored with the same content, but behave differently. */
final class RestoreRules implements Comparison.Rules {
  private static final List<Class<?>> MUTABLE =
      List.of(
          ArrayList.class,
          LinkedList.class,
          ArrayDeque.class,
          HashMap.class,
          HashSet.class,
          TreeMap.class,
          TreeSet.class,
          EnumMap.class,
          EnumSet.class);

  private final boolean reportsSharing;
  private final Map<Object, Object> copies = new IdentityHashMap<>();
  private String cause = "";

  RestoreRules(boolean reportsSharing) {
    this.reportsSharing = reportsSharing;
  }

  @Nullable String problem(Object value, Object restored) {
    Difference found = Comparison.between(value, restored, this);
    if (found == null) {
      return null;
    }
    return cause.isEmpty()
        ? found + "; let constructors keep their arguments unchanged"
        : found.path() + cause;
  }

  @Override
  public Comparison.Verdict judge(@Nullable Object written, @Nullable Object read) {
    if (written == null || read == null) {
      return Comparison.Verdict.UNDECIDED;
    }
    if (hasOwnBehavior(written)) {
      cause =
          " is a %s whose own rules for order, equality or size are not stored;"
                  .formatted(written.getClass().getName())
              + " use a plain collection, and apply those rules in the machine";
    } else if (reportsSharing
        && isMutable(written)
        && copies.computeIfAbsent(written, unused -> read) != read) {
      cause =
          " is referenced twice, and is restored as two objects; copy it, or refer to it by an ID";
    } else {
      return Comparison.Verdict.UNDECIDED;
    }
    return Comparison.Verdict.DIFFERENT;
  }

  private static boolean isMutable(Object value) {
    return isMutableContainer(value)
        || (Structure.supports(value.getClass()) && !(value instanceof Record));
  }

  private static boolean isMutableContainer(Object value) {
    return MUTABLE.stream().anyMatch(type -> type.isInstance(value));
  }

  private static boolean hasOwnBehavior(Object value) {
    return Containers.isAccessOrdered(value)
        || value instanceof IdentityHashMap
        || value instanceof WeakHashMap
        || (value instanceof BlockingDeque<?> queue
            && queue.remainingCapacity() < Integer.MAX_VALUE - queue.size())
        || (!ClassFields.isJdk(value.getClass())
            && isMutableContainer(value)
            && value.getClass().getDeclaredMethods().length > 0);
  }
}
