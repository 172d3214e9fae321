package dev.trimaran.spring.cache;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.spring.graph.KeyFields;
import dev.trimaran.spring.graph.KeyMemo;
import java.util.AbstractMap.SimpleEntry;
import java.util.Collection;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives equal Spring cache keys the same text in every JVM, without hash codes or iteration order.
 */
final class ClusterKeys {
  private static final KeyText TEXT = new KeyText(ClusterKeys::otherType);
  private static final KeyMemo REDUCED = new KeyMemo(ClusterKeys::reduce);

  private ClusterKeys() {}

  /** An ordinary string is its own key, so that programs without Spring can find the entry. */
  static String of(Object key) {
    return key instanceof String text
            && !text.startsWith("@")
            && KeyText.fits(text)
            && Utf8.isWellFormed(text)
        ? text
        : "@" + TEXT.ofKey(key);
  }

  private static String otherType(Object part) {
    return switch (part) {
      case Record row -> REDUCED.textOf(row);
      case Set<?> set when KeyText.isStandard(set, () -> new HashSet<>(set)) -> "Set" + sorted(set);
      case Map<?, ?> map when KeyText.isStandard(map, () -> new HashMap<>(map)) ->
          "Map" + sorted(map.entrySet().stream().map(SimpleEntry::new).toList());
      case Map.Entry<?, ?> entry when KeyText.isStandard(entry, () -> new SimpleEntry<>(entry)) ->
          "Entry" + TEXT.of(entry.getKey()) + TEXT.of(entry.getValue());
      case Optional<?> optional -> "Optional" + TEXT.of(optional.orElse(null));
      case Currency currency -> "Currency" + TEXT.of(currency.getCurrencyCode());
      default -> REDUCED.textOf(part);
    };
  }

  private static String reduce(Object part) {
    return part instanceof Record row
        ? TEXT.ofRecord(row, KeyFields.components(row))
        : "Object" + TEXT.of(KeyFields.of(part));
  }

  private static String sorted(Collection<?> set) {
    return set.stream()
        .map(TEXT::of)
        .sorted()
        .collect(Collectors.joining("", "(" + set.size() + " ", ""));
  }
}
