package dev.trimaran.cache.node.persistence;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the imported data that the cache cannot store, and keeps a few keys as examples. */
final class UnsupportedData {

  private static final int MAX_EXAMPLES = 5;

  private final Map<String, Long> counts = new TreeMap<>();
  private final Map<String, Set<String>> examples = new TreeMap<>();

  /** Records one occurrence of a kind of data. The key is null if the data belongs to no key. */
  void add(String kind, byte @Nullable [] key) {
    counts.merge(kind, 1L, Long::sum);
    Set<String> keys = examples.computeIfAbsent(kind, _ -> new LinkedHashSet<>());
    if (key != null && keys.size() < MAX_EXAMPLES) {
      keys.add(RdbStream.quote(key));
    }
  }

  boolean contains(String kind) {
    return counts.containsKey(kind);
  }

  boolean isEmpty() {
    return counts.isEmpty();
  }

  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(", ");
    examples.forEach((kind, keys) ->
        text.add(
            keys.isEmpty()
                ? kind
                : "%s (%s in total: %s)"
                    .formatted(kind, counts.get(kind), String.join(" ", keys))));
    return text.toString();
  }
}
