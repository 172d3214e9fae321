package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.text.Normalizer;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.CollectionFactory;
import org.springframework.util.NumberUtils;
import org.springframework.util.ObjectUtils;

/** Derives the values with which {@link KeyFields} tests how a key compares one of its fields. */
final class KeyVariants {
  /** How many levels of objects and collections below a field are varied. */
  static final int DEPTH = 4;

  /** A multiple of the usual divisors, such as 7, 360, 1,000 and 1,024. */
  private static final long ROUND_NUMBER = 201_600_000;

  private static final int MAX_CONSTANTS = 16;
  private static final ZoneOffset UNUSUAL_OFFSET = ZoneOffset.ofTotalSeconds(1);
  private static final List<Object> SAMPLES =
      List.of("x", 1, 1L, 1.0, true, BigDecimal.ONE, List.of());

  /** The elements of a container, and the function that builds a similar container. */
  private record Container(List<?> elements, Function<List<?>, Object> builder) {
    @Nullable Object with(List<?> others) {
      return attempt(() -> builder.apply(others));
    }
  }

  private KeyVariants() {}

  /** Returns values that differ slightly from a field's value, and do not equal it. */
  static List<?> neighbors(KeyObject owner, int index, int depth) {
    Field field = owner.fields.get(index);
    Object value = owner.values[index];
    if (value == null) {
      return SAMPLES.stream().filter(field.getType()::isInstance).toList();
    }
    return mayHoldFlags(field) ? List.of() : neighbors(value, depth);
  }

  /** Generated classes keep flags in such fields, and no real key has the unused bits set. */
  private static boolean mayHoldFlags(Field field) {
    return field.getType() == int.class && field.getModifiers() == Modifier.PRIVATE;
  }

  private static List<?> neighbors(@Nullable Object original, int depth) {
    if (original == null || depth == 0) {
      return List.of();
    }
    Object value = LazyAssociations.load(original);
    return candidates(value, depth)
        .filter(other -> other != null && !KeyObject.areEqual(value, other))
        .toList();
  }

  private static Stream<?> candidates(Object value, int depth) {
    return switch (value) {
      case String text -> texts(text);
      case Boolean flag -> Stream.of(!flag);
      case Character letter -> Stream.of((char) (letter ^ 1), (char) (letter ^ ' '));
      case Double number -> Stream.of(Math.nextUp(number), Math.nextDown(number), -number);
      case Float number -> Stream.of(Math.nextUp(number), Math.nextDown(number), -number);
      case BigDecimal number ->
          Stream.of(
              number.setScale(number.scale() + 1),
              number.add(number.ulp().movePointLeft(20)),
              number.negate());
      case Number number when isInteger(number) ->
          Stream.of(1L, -1L, ROUND_NUMBER, -2 * number.longValue()).map(step -> plus(number, step));
      case Enum<?> constant ->
          Stream.of(constant.getDeclaringClass().getEnumConstants()).limit(MAX_CONSTANTS);
      case UUID id ->
          Stream.of(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() ^ 1));
      case URI uri -> Stream.ofNullable(attempt(() -> URI.create(uri + "/")));
      case Locale locale -> Stream.of(Locale.of(locale.getLanguage(), "AQ"));
      case Currency _ -> Stream.of(Currency.getInstance("XTS"));
      case Duration duration -> Stream.of(duration.withNanos(duration.getNano() ^ 1));
      case Date date -> Stream.of(new Date(date.getTime() ^ 1));
      case Temporal time -> times(time);
      default -> composites(value, depth).stream();
    };
  }

  /**
   * Adds or changes what normalizations usually discard: case, padding, punctuation and accents.
   */
  private static Stream<String> texts(String text) {
    if (text.isEmpty()) {
      return Stream.of("x", " ");
    }
    String start = text.substring(0, text.length() - 1);
    char last = text.charAt(start.length());
    return Stream.of(
            Stream.of(" ", "0").map(prefix -> prefix + text),
            Stream.of(" ", "-", ".").map(infix -> text.charAt(0) + infix + text.substring(1)),
            Stream.of("x", "/", ".", "?", "#", "\u0301").map(suffix -> text + suffix),
            Stream.of(
                start + (char) (last ^ 1),
                start + (char) (last ^ ' '),
                text.toUpperCase(Locale.ROOT),
                text.toLowerCase(Locale.ROOT),
                text.replace(" ", "  "),
                text.replace("@", "+x@"),
                Normalizer.normalize(text, Normalizer.Form.NFC),
                Normalizer.normalize(text, Normalizer.Form.NFD)))
        .flatMap(Function.identity());
  }

  private static Stream<?> times(Temporal time) {
    ChronoUnit unit =
        Stream.of(ChronoUnit.values())
            .filter(time::isSupported)
            .findFirst()
            .orElse(ChronoUnit.DAYS);
    return Stream.<Supplier<Object>>of(
            () -> time.plus(1, unit),
            () -> time.minus(1, unit),
            () ->
                switch (time) {
                  case ZonedDateTime zoned -> zoned.withZoneSameInstant(UNUSUAL_OFFSET);
                  case OffsetDateTime offset -> offset.withOffsetSameInstant(UNUSUAL_OFFSET);
                  default -> time;
                })
        .map(KeyVariants::attempt);
  }

  static boolean isInteger(Number number) {
    return number instanceof Integer
        || number instanceof Long
        || number instanceof Short
        || number instanceof Byte
        || number instanceof BigInteger;
  }

  /** Returns a number of the same class, or the same number if that class cannot hold the sum. */
  static Object plus(Number number, long step) {
    return Objects.requireNonNullElse(
        attempt(() ->
            NumberUtils.convertNumberToTargetClass(number.longValue() + step, number.getClass())),
        number);
  }

  private static List<?> composites(Object value, int depth) {
    List<@Nullable Object> found = new ArrayList<>();
    Container container = container(value);
    if (container == null) {
      KeyObject object = object(value);
      for (int i = 0; object != null && i < object.values.length; i++) {
        for (Object neighbor : neighbors(object, i, depth - 1)) {
          found.add(object.copyWith(i, neighbor));
        }
      }
    } else if (container.elements.isEmpty()) {
      found.add(container.with(List.of(value instanceof Map ? Map.entry("x", "x") : "x")));
    } else {
      List<?> all = container.elements;
      List<?> start = all.subList(0, all.size() - 1);
      found.add(container.with(start));
      found.add(container.with(all.reversed()));
      found.add(container.with(append(all, all.getLast())));
      // Varying every element would take quadratic time.
      for (Object neighbor : neighbors(all.getLast(), depth - 1)) {
        found.add(container.with(append(start, neighbor)));
      }
    }
    return found;
  }

  private static List<?> append(List<?> list, @Nullable Object element) {
    List<@Nullable Object> longer = new ArrayList<>(list);
    longer.add(element);
    return longer;
  }

  /**
   * Returns an equal value that lacks what the value's text omits: the fields that its objects
   * ignore, and the order of its sets and maps. Returns the value itself if there is no such value.
   */
  static @Nullable Object twin(@Nullable Object value, int depth) {
    if (value == null || depth == 0) {
      return value;
    }
    Object twin = rebuild(value, depth);
    boolean isEqual =
        KeyObject.areEqual(value, twin)
            && Objects.equals(
                attempt(() -> ObjectUtils.nullSafeHashCode(value)),
                attempt(() -> ObjectUtils.nullSafeHashCode(twin)));
    return isEqual ? twin : value;
  }

  private static @Nullable Object rebuild(Object value, int depth) {
    Container container = container(value);
    if (container != null) {
      List<?> twins = twins(container.elements, depth);
      if (value instanceof Set || value instanceof Map) {
        return container.with(twins.reversed());
      }
      return areSame(twins, container.elements) ? value : container.with(twins);
    }
    KeyObject object = object(value);
    if (object == null || !KeyObject.constantName(object.key).isEmpty()) {
      return value;
    }
    List<?> values = Arrays.asList(object.values);
    List<?> twins = twins(values, depth);
    return object.isUnchanged() && areSame(twins, values) ? value : object.copy(twins.toArray());
  }

  private static List<?> twins(List<?> values, int depth) {
    return values.stream().map(value -> twin(value, depth - 1)).toList();
  }

  private static boolean areSame(List<?> one, List<?> other) {
    return Arrays.equals(one.toArray(), other.toArray(), (a, b) -> a == b ? 0 : 1);
  }

  /** Returns whether a value contains something whose hash code differs between JVMs. */
  static boolean hasIdentityHash(@Nullable Object value, int depth) {
    if (value == null || depth == 0) {
      return false;
    }
    Container container = container(value);
    if (container != null) {
      return container.elements.stream().anyMatch(each -> hasIdentityHash(each, depth - 1));
    }
    KeyObject object = object(value);
    return value.hashCode() == System.identityHashCode(value)
        || (object != null
            && Arrays.stream(object.values).anyMatch(each -> hasIdentityHash(each, depth - 1)));
  }

  private static @Nullable KeyObject object(Object value) {
    return value instanceof Enum || ClassFields.isJdk(value.getClass())
        ? null
        : KeyObject.of(LazyAssociations.load(value));
  }

  private static @Nullable Container container(Object value) {
    return switch (value) {
      case Collection<?> all when all instanceof List || all instanceof Set ->
          new Container(
              new ArrayList<>(all),
              elements -> {
                Collection<Object> copy = CollectionFactory.createApproximateCollection(all, 0);
                copy.addAll(elements);
                return copy;
              });
      case Map<?, ?> map ->
          new Container(
              new ArrayList<>(map.entrySet()),
              entries -> {
                Map<Object, Object> copy = CollectionFactory.createApproximateMap(map, 0);
                entries.stream()
                    .map(Map.Entry.class::cast)
                    .forEach(entry -> copy.put(entry.getKey(), entry.getValue()));
                return copy;
              });
      case Map.Entry<?, ?> entry ->
          new Container(
              Arrays.asList(entry.getValue(), entry.getKey()),
              pair -> new AbstractMap.SimpleEntry<>(pair.getLast(), pair.getFirst()));
      case Optional<?> optional ->
          new Container(optional.stream().toList(), content -> content.stream().findFirst());
      case Object array when array.getClass().isArray() ->
          new Container(
              Arrays.asList(KeyFields.elementsOf(array)),
              elements -> {
                Object copy =
                    Array.newInstance(array.getClass().getComponentType(), elements.size());
                for (int i = 0; i < elements.size(); i++) {
                  Array.set(copy, i, elements.get(i));
                }
                return copy;
              });
      default -> null;
    };
  }

  /** Returns null for a variant that cannot exist, such as the day after the last date. */
  private static @Nullable Object attempt(Supplier<Object> variant) {
    try {
      return variant.get();
    } catch (RuntimeException | AssertionError e) {
      return null;
    }
  }
}
