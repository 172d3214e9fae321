package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The certainty that an object's copy will equal the object, ignoring the object's parts. A graph
 * has the worst fidelity of its objects.
 */
enum Fidelity {
  /** The copy equals the object and fits the {@link Budget}, so the writer need not read it. */
  EXACT,
  /** The writer must read the copy and compare it with the object. */
  UNCERTAIN,
  /** Like {@link #UNCERTAIN}, but Java serialization may preserve more or take less time. */
  PREFERS_SERIALIZATION;

  /** The {@link Budget#ownSteps} of the longest number that is quick to convert to text. */
  static final int MAX_NUMBER_STEPS = 64;

  /** The JDK's immutable classes whose forms restore every value. */
  private static final Set<Class<?>> EXACT_VALUES =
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
          Currency.class,
          Year.class,
          LocalDate.class,
          LocalTime.class,
          LocalDateTime.class,
          Instant.class,
          OffsetDateTime.class,
          ZoneOffset.class,
          ZoneId.of("UTC").getClass(),
          Optional.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class);

  /** The JDK's immutable classes whose forms rely on a parser to restore unusual values. */
  private static final Set<Class<?>> PARSED_VALUES =
      Set.of(
          URI.class,
          Locale.class,
          Duration.class,
          Period.class,
          MonthDay.class,
          YearMonth.class,
          OffsetTime.class,
          ZonedDateTime.class);

  private static final Set<Class<?>> EXACT_MUTABLES =
      Set.of(
          Date.class,
          java.sql.Date.class,
          ArrayList.class,
          LinkedList.class,
          ArrayDeque.class,
          CopyOnWriteArrayList.class,
          HashSet.class,
          LinkedHashSet.class,
          TreeSet.class,
          HashMap.class,
          LinkedHashMap.class,
          TreeMap.class,
          ConcurrentHashMap.class,
          Arrays.asList().getClass(),
          new ArrayList<>().subList(0, 0).getClass());

  /** Returns the best fidelity that an object of a class can have. */
  static Fidelity of(Class<?> type, Form form) {
    if (LazyAssociations.isCollection(type)) {
      return PREFERS_SERIALIZATION; // A serialized collection still tracks its changes.
    }
    if (!ClassFields.isJdk(type)) {
      return form instanceof ContainerForm ? UNCERTAIN : EXACT;
    }
    if (type.isEnum()
        || type.isArray()
        || EXACT_VALUES.contains(type)
        || EXACT_MUTABLES.contains(type)
        || Wrappers.isExact(type)
        || form instanceof LocalScalar
        || LocalForms.ALL.contains(form)) {
      return EXACT;
    }
    boolean isCommon =
        PARSED_VALUES.contains(type)
            || type == Timestamp.class
            || type == EnumMap.class
            || EnumSet.class.isAssignableFrom(type);
    return isCommon ? UNCERTAIN : PREFERS_SERIALIZATION;
  }

  /** Returns whether a class of the JDK is immutable, apart from the content of an optional. */
  static boolean isValue(Class<?> type) {
    return EXACT_VALUES.contains(type) || PARSED_VALUES.contains(type);
  }

  Fidelity worse(Fidelity other) {
    return other.compareTo(this) > 0 ? other : this;
  }
}
