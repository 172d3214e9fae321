package dev.trimaran.client;

import dev.trimaran.client.api.Codec;
import dev.trimaran.client.failure.TrimaranException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;

/** The default codecs of keys, which must give equal keys the same bytes in every process. */
final class KeyCodecs {
  private KeyCodecs() {}

  static <K> Codec<K> of(Class<K> type) {
    Codec<K> codec = Codec.of(type);
    if (isUnordered(type, new HashSet<>())) {
      throw TrimaranException.usage(
          type.getName() + " cannot be a key, because equal sets or maps can differ in their order",
          "use a List, a SortedSet or a SortedMap, or pass a Codec");
    }
    return codec;
  }

  private static boolean isUnordered(Type type, Set<Type> seen) {
    if (type instanceof ParameterizedType generic) {
      return isUnordered(generic.getRawType(), seen)
          || Stream.of(generic.getActualTypeArguments()).anyMatch(each -> isUnordered(each, seen));
    }
    if (!(type instanceof Class<?> raw) || !seen.add(raw)) {
      return false;
    }
    if (raw.isInterface() && raw.isSealed() && raw.getAnnotations().length == 0) {
      return Stream.of(raw.getPermittedSubclasses()).anyMatch(each -> isUnordered(each, seen));
    }
    if (raw.isRecord()) {
      return Stream.of(raw.getRecordComponents())
          .anyMatch(each -> isUnordered(each.getGenericType(), seen));
    }
    return (Set.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw))
        && Stream.of(SortedSet.class, SortedMap.class, EnumSet.class, EnumMap.class)
            .noneMatch(sorted -> sorted.isAssignableFrom(raw));
  }
}
