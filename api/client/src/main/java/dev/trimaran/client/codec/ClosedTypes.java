package dev.trimaran.client.codec;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Finds the types whose values always survive JSON, and therefore need no check. A class other than
 * a record is never closed, because its getters and setters can change any value.
 */
public final class ClosedTypes {
  private static final Set<Type> MAP_KEYS =
      Set.of(String.class, Integer.class, Long.class, UUID.class);
  private static final Set<Class<?>> SCALARS =
      Set.of(
          String.class,
          Boolean.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigDecimal.class,
          BigInteger.class,
          UUID.class,
          Instant.class,
          Duration.class,
          LocalDate.class,
          LocalTime.class,
          LocalDateTime.class);

  private static final ClassValue<Boolean> CACHE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return new ClosedTypes().isClosed(type);
        }
      };

  private final Set<Class<?>> seen = new HashSet<>();

  private ClosedTypes() {}

  public static boolean isMapKey(Type type) {
    return MAP_KEYS.contains(type);
  }

  public static boolean contains(Type type) {
    return type instanceof Class<?> plain ? CACHE.get(plain) : new ClosedTypes().isClosed(type);
  }

  private boolean isClosed(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type raw = generic.getRawType();
      Type[] arguments = generic.getActualTypeArguments();
      return (raw == List.class || raw == Set.class || (raw == Map.class && isMapKey(arguments[0])))
          && isClosed(arguments[arguments.length - 1]);
    }
    if (!(type instanceof Class<?> plain)) {
      return false;
    }
    if (SCALARS.contains(PlainEncoding.boxed(plain)) || !seen.add(plain)) {
      return true;
    }
    if (plain.isArray()) {
      return isClosed(plain.getComponentType());
    }
    if (JacksonChoices.isAnnotated(plain)) {
      return false;
    }
    if (plain.isEnum()) {
      // Jackson writes the result of toString.
      return Stream.of(plain.getEnumConstants())
          .allMatch(each -> ((Enum<?>) each).name().equals(each.toString()));
    }
    if (SealedTypes.needsName(plain)) {
      List<Class<?>> variants = variants(plain).distinct().toList();
      return variants.stream().map(Class::getSimpleName).distinct().count() == variants.size()
          && variants.stream().allMatch(this::isClosed);
    }
    return plain.isRecord()
        && Stream.of(plain.getMethods()).noneMatch(ClosedTypes::isGetter)
        && Stream.of(plain.getRecordComponents()).allMatch(each -> isClosed(each.getGenericType()));
  }

  private static Stream<Class<?>> variants(Class<?> type) {
    return SealedTypes.needsName(type)
        ? Stream.of(type.getPermittedSubclasses()).flatMap(ClosedTypes::variants)
        : Stream.of(type);
  }

  /** A getter can replace the value of a component in the JSON. */
  private static boolean isGetter(Method method) {
    return method.getDeclaringClass() != Object.class
        && method.getParameterCount() == 0
        && (method.getName().startsWith("get") || method.getName().startsWith("is"));
  }
}
