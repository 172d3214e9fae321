package dev.trimaran.base.reflect;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.SequencedSet;

/** Properties of the JDK's collections that their interfaces do not reveal. */
public final class Containers {
  private Containers() {}

  /** Returns whether reading an entry moves it to the end of the map. */
  @SuppressWarnings("unchecked") // The emptied clone can hold any keys.
  public static boolean isAccessOrdered(Object value) {
    if (value.getClass() != LinkedHashMap.class) {
      return false;
    }
    var probe = (LinkedHashMap<Object, Object>) ((LinkedHashMap<?, ?>) value).clone();
    probe.clear();
    for (int key : new int[] {1, 2, 1}) {
      probe.put(key, key);
    }
    return probe.keySet().iterator().next().equals(2);
  }

  /** Returns whether the order of iteration is part of a set's or a map's value. */
  static boolean isOrdered(Object value) {
    return value instanceof SequencedSet
        || value instanceof SequencedMap
        || value instanceof EnumSet
        || value instanceof EnumMap;
  }
}
