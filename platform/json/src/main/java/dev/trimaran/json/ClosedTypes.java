package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.json.JacksonChoices.Choice;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.annotation.JsonNaming;

/**
 * Finds the types whose values need not be read back to know that they survive JSON. A class other
 * than a record is never among them, because its getters and setters can change any value.
 *
 * <p>A type is <em>exact</em> if even a key's JSON identifies each value. It is <em>closed</em> if
 * its values can differ only where its annotations ask for that, or where {@link Parts} objects.
 */
public final class ClosedTypes {
  private static final Set<Type> MAP_KEYS =
      Set.of(String.class, Integer.class, Long.class, UUID.class, LocalDate.class, Instant.class);

  private static final Set<Type> COLLECTIONS = Set.of(List.class, ArrayList.class, Optional.class);
  private static final Set<Type> SETS =
      Set.of(Set.class, LinkedHashSet.class, SortedSet.class, TreeSet.class, EnumSet.class);
  private static final Set<Type> MAPS =
      Set.of(Map.class, LinkedHashMap.class, SortedMap.class, TreeMap.class, EnumMap.class);

  private static final Set<Class<?>> NAMING =
      Set.of(
          JsonProperty.class,
          JsonAlias.class,
          JsonIgnoreProperties.class,
          JsonPropertyOrder.class,
          JsonNaming.class);
  private static final Set<Class<?>> OMITTING =
      Set.of(JsonIgnore.class, JsonInclude.class, JsonFormat.class);

  /** The exact classes, in addition to those of {@code java.time}. */
  private static final Set<Class<?>> SCALARS =
      Set.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigDecimal.class,
          BigInteger.class,
          UUID.class,
          URI.class,
          Currency.class,
          OptionalInt.class,
          OptionalLong.class);

  private static final ClassValue<Boolean> EXACT =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return new ClosedTypes().matches(type, true);
        }
      };

  private record Visit(Class<?> type, boolean mustBeExact) {}

  private final Set<Visit> seen = new HashSet<>();

  private ClosedTypes() {}

  public static boolean isMapKey(Type type) {
    return MAP_KEYS.contains(type);
  }

  public static boolean isExact(Type type) {
    if (type instanceof Class<?> plain && !plain.isArray()) {
      // A value that is attached to a class of the JDK would keep this class loader reachable.
      return ClassFields.isJdk(plain) ? isScalar(plain) : EXACT.get(plain);
    }
    return new ClosedTypes().matches(type, true);
  }

  static boolean isClosed(Type type) {
    return new ClosedTypes().matches(type, false);
  }

  /** Returns whether a closed type can contain something for {@link Parts} to find. */
  static boolean hasMutableParts(Type type) {
    return ClassFields.reachableFrom(type).stream()
        .anyMatch(each ->
            each.isArray()
                || each == Date.class
                || Collection.class.isAssignableFrom(each)
                || MAPS.contains(each));
  }

  private static boolean isScalar(Class<?> type) {
    return SCALARS.contains(ClassFields.boxed(type))
        || (type.getPackageName().equals("java.time")
            && !type.isInterface()
            && type != Clock.class);
  }

  private boolean matches(Type type, boolean mustBeExact) {
    return switch (type) {
      case ParameterizedType generic -> containerMatches(generic, mustBeExact);
      case Class<?> array when array.isArray() -> matches(array.getComponentType(), mustBeExact);
      case Class<?> jdk when ClassFields.isJdk(jdk) ->
          isScalar(jdk) || (!mustBeExact && (jdk == Date.class || jdk == Locale.class));
      case Class<?> own -> !seen.add(new Visit(own, mustBeExact)) || classMatches(own, mustBeExact);
      default -> false;
    };
  }

  /** The elements of a set and the keys of a map must be exact, or two of them could merge. */
  private boolean containerMatches(ParameterizedType type, boolean mustBeExact) {
    Type raw = type.getRawType();
    Type first = type.getActualTypeArguments()[0];
    if (mustBeExact && !Set.of(List.class, Set.class, Map.class, Optional.class).contains(raw)) {
      return false; // A sorted collection can have a comparator.
    } else if (MAPS.contains(raw)) {
      boolean isOwnKey =
          first instanceof Class<?> key && (key.isEnum() || (key.isRecord() && !mustBeExact));
      return (isMapKey(first) || (isOwnKey && matches(first, true)))
          && matches(type.getActualTypeArguments()[1], mustBeExact);
    }
    boolean isNestedOptional =
        raw == Optional.class && first.getTypeName().startsWith(raw.getTypeName());
    return (SETS.contains(raw) || (COLLECTIONS.contains(raw) && !isNestedOptional))
        && matches(first, mustBeExact || SETS.contains(raw));
  }

  private boolean classMatches(Class<?> type, boolean mustBeExact) {
    if (!JacksonChoices.allOf(type)
        .map(Annotation::annotationType)
        .allMatch(each -> NAMING.contains(each) || (!mustBeExact && OMITTING.contains(each)))) {
      return false;
    } else if (type.isEnum()) { // Jackson writes the result of toString.
      Object[] constants = type.getEnumConstants();
      return Stream.of(constants).map(Object::toString).distinct().count() == constants.length;
    } else if (SealedTypes.needsName(type)) {
      List<Class<?>> variants = PlainTypes.concreteTypes(type).distinct().toList();
      return variants.stream().map(Class::getSimpleName).distinct().count() == variants.size()
          && variants.stream().allMatch(each -> matches(each, mustBeExact));
    }
    return type.isRecord()
        && (!mustBeExact
            || ClassFields.of(type).all().stream()
                .allMatch(each -> JacksonChoices.of(type, each) == Choice.STORED))
        && Stream.of(type.getRecordComponents())
            .allMatch(each -> !hasGetter(each) && matches(each.getGenericType(), mustBeExact));
  }

  /** A getter can replace the value of a component in the JSON. */
  private static boolean hasGetter(RecordComponent component) {
    return Stream.of(component.getDeclaringRecord().getMethods())
        .map(Method::getName)
        .anyMatch(name ->
            name.equalsIgnoreCase("get" + component.getName())
                || name.equalsIgnoreCase("is" + component.getName()));
  }
}
