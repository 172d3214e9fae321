package dev.trimaran.spring.cache;

import java.util.Currency;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives equal Spring cache keys the same text in every JVM, without hash codes or iteration order.
 */
final class ClusterKeys {
  private static final KeyText TEXT = new KeyText(ClusterKeys::otherType);

  private ClusterKeys() {}

  /** An ordinary string is its own key, so that programs without Spring can find the entry. */
  static String of(Object key) {
    return key instanceof String text && !text.startsWith("@") ? text : "@" + TEXT.of(key);
  }

  private static String otherType(Object part) {
    return switch (part) {
      case Set<?> set -> "Set" + sorted(set);
      case Map<?, ?> map -> "Map" + sorted(map.entrySet());
      case Map.Entry<?, ?> entry -> "Entry" + TEXT.of(entry.getKey()) + TEXT.of(entry.getValue());
      case Optional<?> optional -> "Optional" + TEXT.of(optional.orElse(null));
      case Currency currency -> "Currency" + TEXT.of(currency.getCurrencyCode());
      default ->
          throw new IllegalArgumentException(
              "cannot use a "
                  + part.getClass().getName()
                  + " in the key of a distributed cache, because other JVMs cannot compare it:"
                  + " use a record, or select its fields, as in @Cacheable(key = \"#user.id\")");
    };
  }

  private static String sorted(Set<?> set) {
    return set.stream()
        .map(TEXT::of)
        .sorted()
        .collect(Collectors.joining("", "(" + set.size() + " ", ""));
  }
}
