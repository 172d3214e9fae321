package dev.trimaran.testcluster.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** The data of one system at one moment, in memory. Snapshots of the same data are equal. */
interface Snapshot {

  /** Replaces the system's data. All nodes must be running, but may have restarted empty. */
  void restore(Deadline deadline);

  /**
   * Returns this snapshot with the changes between two other snapshots of its system. A system that
   * cannot separate the changes returns all data of the later snapshot.
   */
  default Snapshot withChanges(Snapshot before, Snapshot after) {
    return before.equals(after) ? this : after;
  }

  /** Implements {@link #withChanges} for entries, of which only a part may count as a change. */
  static <K, V> Map<K, V> merge(
      Map<K, V> base, Map<K, V> before, Map<K, V> after, Function<V, ?> content) {
    Map<K, V> merged = new HashMap<>(base);
    merged.keySet().removeIf(key -> before.containsKey(key) && !after.containsKey(key));
    after.forEach((key, value) -> {
      V earlier = before.get(key);
      if (earlier == null || !content.apply(earlier).equals(content.apply(value))) {
        merged.put(key, value);
      }
    });
    return merged;
  }
}
