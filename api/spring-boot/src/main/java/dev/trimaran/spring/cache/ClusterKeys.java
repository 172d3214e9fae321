package dev.trimaran.spring.cache;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.spring.graph.KeyFields;
import dev.trimaran.spring.graph.UncacheableException;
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
    try {
      return key instanceof String text && !text.startsWith("@") && Utf8.isWellFormed(text)
          ? text
          : "@" + TEXT.of(key);
    } catch (UncacheableException e) {
      throw e.inside("a part of the key");
    } catch (RuntimeException | StackOverflowError e) {
      throw new UncacheableException("the key cannot be read: " + e, e);
    }
  }

  private static String otherType(Object part) {
    return switch (part) {
      case Set<?> set -> "Set" + sorted(set);
      case Map<?, ?> map -> "Map" + sorted(map.entrySet());
      case Map.Entry<?, ?> entry -> "Entry" + TEXT.of(entry.getKey()) + TEXT.of(entry.getValue());
      case Optional<?> optional -> "Optional" + TEXT.of(optional.orElse(null));
      case Currency currency -> "Currency" + TEXT.of(currency.getCurrencyCode());
      default -> "Object" + TEXT.of(KeyFields.of(part));
    };
  }

  private static String sorted(Set<?> set) {
    return set.stream()
        .map(TEXT::of)
        .sorted()
        .collect(Collectors.joining("", "(" + set.size() + " ", ""));
  }
}
