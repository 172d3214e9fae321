package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.json.Notation;
import dev.trimaran.json.PlainTypes;
import java.io.File;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;

/**
 * Determines from a record's component types whether its values always survive a JSON round trip
 * unchanged. Such a type is called <em>exact</em>.
 *
 * <p>Earlier releases configured the JSON mapper differently, and fewer types were exact. That
 * configuration is called <em>version 1</em> of the mapper. This class also determines whether a
 * type was exact in version 1.
 */
final class ExactTypes {

  /** The exact JDK types, in addition to enums and the {@code java.time} classes. */
  private static final Set<Class<?>> EXACT_JDK_TYPES =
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
          URL.class,
          Currency.class,
          Locale.class,
          Charset.class,
          Path.class,
          File.class,
          Date.class,
          TimeZone.class,
          Class.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class);

  private static final Set<Class<?>> INEXACT_IN_VERSION_1 =
      Set.of(BigDecimal.class, OffsetDateTime.class, ZonedDateTime.class, Path.class, File.class);

  /** The map key types that version 1 of the mapper read exactly. */
  private static final Set<Type> VERSION_1_KEYS =
      Set.of(String.class, Integer.class, Long.class, UUID.class, LocalDate.class, Instant.class);

  private final Class<?> event;
  private final Set<Type> seen = new HashSet<>();
  private boolean exact = true;

  /** Whether the type was also exact with version 1 of the mapper. */
  private boolean exactInVersion1 = true;

  private ExactTypes(Class<?> event) {
    this.event = event;
  }

  /** Throws a {@link SerializationException} if no value of the class can be read back. */
  static void requireReadable(Class<?> event) {
    new ExactTypes(event).visit(event, event.getSimpleName());
  }

  /** Implements {@link PlainJson#wasExact}. */
  static boolean wereExact(Class<?> type) {
    var components = new ExactTypes(type);
    components.visit(type, type.getSimpleName());
    return components.exact && components.exactInVersion1;
  }

  private void visit(Type type, String location) {
    switch (type) {
      case ParameterizedType generic -> {
        if (generic.getRawType() instanceof Class<?> raw && Map.class.isAssignableFrom(raw)) {
          Type key = generic.getActualTypeArguments()[0];
          exactInVersion1 &=
              VERSION_1_KEYS.contains(key) || (key instanceof Class<?> of && of.isEnum());
        }
        visit(generic.getRawType(), location);
        for (Type argument : generic.getActualTypeArguments()) {
          visit(argument, location);
        }
      }
      case GenericArrayType array -> visit(array.getGenericComponentType(), location);
      case WildcardType wildcard -> visit(wildcard.getUpperBounds()[0], location);
      case TypeVariable<?> variable -> exact &= variable.getGenericDeclaration() != event;
      case Class<?> rawClass when rawClass.isArray() ->
          visit(rawClass.getComponentType(), location);
      case Class<?> rawClass when seen.add(rawClass) -> visit(rawClass, location);
      default -> {}
    }
  }

  private void visit(Class<?> type, String location) {
    exactInVersion1 &=
        !INEXACT_IN_VERSION_1.contains(type) && !(type.isEnum() && hasAmbiguousConstants(type));
    if (type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        exactInVersion1 &= !component.getName().equals(Notation.EVENTS.typeProperty());
        visit(component.getGenericType(), type.getSimpleName() + "." + component.getName());
      }
    } else if (PlainTypes.hasKindField(type)) {
      for (Class<?> kind : type.getPermittedSubclasses()) {
        visit(kind, location);
      }
    } else if (!isExact(type)) {
      exact = false;
      rejectFunctionType(type, location);
    }
  }

  /**
   * Returns whether the enum has constants with class bodies, or constants with the same {@code
   * toString}.
   */
  private static boolean hasAmbiguousConstants(Class<?> type) {
    Object[] constants = type.getEnumConstants();
    return type.isSealed()
        || Arrays.stream(constants).map(Object::toString).distinct().count() < constants.length;
  }

  private static boolean isExact(Class<?> type) {
    return type.isPrimitive()
        || type.isEnum()
        || EXACT_JDK_TYPES.contains(type)
        || type.getName().startsWith("java.time.")
        || type == Optional.class
        || type == Iterable.class
        || (type.getName().startsWith("java.util.")
            && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)));
  }

  /**
   * Rejects function types, which can never be read from JSON. Other types that are not known to be
   * exact are allowed, because an annotation or a custom mapper may make them readable. Their
   * values are checked individually when they are written.
   */
  private static void rejectFunctionType(Class<?> type, String location) {
    if (type == Runnable.class || type.getName().startsWith("java.util.function.")) {
      throw new SerializationException(
          "%s is a %s, which could be written but never read back: store plain values instead"
              .formatted(location, type.getName()));
    }
  }
}
