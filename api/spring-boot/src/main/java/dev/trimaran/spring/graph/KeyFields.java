package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;

/**
 * Reduces a key of any class to the parts on which its {@code equals} depends, so that other JVMs
 * can compare it. Using all fields would be wrong: an entity that equals another by its ID must
 * evict the other's entry.
 *
 * <p>{@link KeyObject} finds the parts. This class then searches the {@link KeyVariants} for an
 * equal key with other parts, or an unequal key with the same parts, and rejects the key if it
 * finds one. The result must not depend on earlier keys, because an instance that rejects a key
 * does not evict it.
 */
public final class KeyFields {
  /** With its prefix, such a key stays below 1 MiB, the lowest limit that a server can have. */
  public static final int MAX_BYTES = 1_000_000;

  private static final Pattern HASH_NAME = Pattern.compile("(?i)h|.*hash.*");
  private static final Pattern URI_ESCAPE = Pattern.compile("%\\p{XDigit}{2}");

  private KeyFields() {}

  /**
   * Returns the name of the key's class followed by its parts, or throws an {@link
   * UncacheableException}.
   */
  public static List<@Nullable Object> of(Object original) {
    // The hashCode of a proxy would load it for Spring's default cache too.
    Object key = LazyAssociations.load(original);
    Class<?> type = key.getClass();
    List<@Nullable Object> parts = new ArrayList<>();
    Optional<PartsForm<?>> value = JdkValues.find(type);
    if (key instanceof Class || key instanceof Method) {
      parts.add(key.toString());
    } else if (key instanceof Date date && !(key instanceof java.sql.Timestamp)) {
      parts.addAll(List.of("Date", date.getTime()));
    } else if (value.isPresent() && ClassFields.overridesEquals(type)) {
      parts.add(value.get().name());
      parts.addAll(jdkParts(key, value.get()).all());
    } else {
      addFields(key, parts);
    }
    return parts;
  }

  /**
   * Returns the components of a record, in which those that its {@code equals} ignores are cleared.
   */
  public static @Nullable Object[] components(Record key) {
    KeyObject object = KeyObject.of(key);
    if (object == null) {
      throw equalsOnlyItself(key);
    }
    check(object);
    return object.values;
  }

  /** Returns the failure for a key that exceeds {@link #MAX_BYTES}. */
  public static UncacheableException tooLarge() {
    return new UncacheableException(" exceeds the key's limit of " + MAX_BYTES + " bytes", null);
  }

  /** Returns the elements of any array, unless they are too many for a key. */
  public static Object[] elementsOf(Object array) {
    if (Array.getLength(array) > MAX_BYTES) {
      throw tooLarge();
    }
    return ObjectUtils.toObjectArray(array);
  }

  private static PartsForm.Parts jdkParts(Object key, PartsForm<?> form) {
    PartsForm.Parts parts =
        switch (key) {
          case URL _ ->
              throw UncacheableException.of(
                  URL.class, "whose equals depends on DNS, unlike that of a URI");
          case URI uri -> PartsForm.Parts.of(normalize(uri));
          case InetAddress address -> PartsForm.Parts.of("", address.getAddress());
          default -> form.partsOf(key);
        };
    if (!key.equals(form.join().apply(parts))) {
      throw equalsOnlyItself(key);
    }
    return parts;
  }

  /** URIs ignore the case of their scheme, host and escapes. */
  private static String normalize(URI uri) {
    var text = new StringBuilder(uri.toString());
    if (uri.getScheme() != null) {
      text.replace(0, uri.getScheme().length(), uri.getScheme().toLowerCase(Locale.ROOT));
    }
    if (uri.getHost() != null) {
      int start = uri.getRawUserInfo() == null ? text.indexOf("//") + 2 : text.indexOf("@") + 1;
      text.replace(start, start + uri.getHost().length(), uri.getHost().toLowerCase(Locale.ROOT));
    }
    return URI_ESCAPE.matcher(text).replaceAll(escape -> escape.group().toUpperCase(Locale.ROOT));
  }

  private static void addFields(Object key, List<@Nullable Object> parts) {
    KeyObject object = KeyObject.of(key);
    if (object == null) {
      if (KeyObject.constantName(key).isEmpty()) {
        throw equalsOnlyItself(key);
      }
      parts.addAll(List.of(key.getClass().getName(), KeyObject.constantName(key)));
      return;
    }
    check(object);
    parts.add(object.type.getName());
    for (int i = 0; i < object.values.length; i++) {
      if (!object.isCleared(i)) {
        if (TransientFields.isWithheld(object.fields.get(i))) {
          throw UncacheableException.of(
              object.type,
              "whose equals needs the transient field '%s', which is not sent to the cluster"
                  .formatted(object.fields.get(i).getName()));
        }
        parts.add(nameOf(object, i));
        parts.add(object.values[i]);
      }
    }
  }

  /** Qualifies a name that could be mistaken for an omitted field of a subclass. */
  private static String nameOf(KeyObject object, int index) {
    Field field = object.fields.get(index);
    for (int i = index + 1; i < object.values.length; i++) {
      if (object.fields.get(i).getName().equals(field.getName()) && object.isCleared(i)) {
        Object copy = object.copyWith(i, object.values[index]);
        if (copy != null && !object.isEqualTo(copy)) {
          return field.getDeclaringClass().getName() + "." + field.getName();
        }
      }
    }
    return field.getName();
  }

  private static void check(KeyObject object) {
    for (int i = 0; i < object.values.length; i++) {
      if (!object.isCleared(i)) {
        checkHash(object, i);
        checkTwin(object, i);
        checkNeighbors(object, i);
      }
      checkPair(object, i);
    }
  }

  /**
   * An ID can be the hash code too, so a remembered hash code is known by its name or its formula.
   */
  private static void checkHash(KeyObject object, int index) {
    if (object.values[index] instanceof Integer number && number == object.key.hashCode()) {
      Object[] others =
          IntStream.range(0, object.values.length)
              .filter(i -> i != index)
              .mapToObj(i -> object.values[i])
              .toArray();
      boolean isHash =
          HASH_NAME.matcher(object.fields.get(index).getName()).matches()
              || number == Arrays.hashCode(others)
              || number
                  == Arrays.stream(others)
                      .mapToInt(Objects::hashCode)
                      .reduce(0, (sum, next) -> 31 * sum + next);
      if (isHash && KeyVariants.hasIdentityHash(others, KeyVariants.DEPTH + 1)) {
        throw cannotReproduce(object, index);
      }
    }
  }

  /** Finds an {@code equals} that is stricter than the {@code equals} of a field's value. */
  private static void checkTwin(KeyObject object, int index) {
    Object twin = KeyVariants.twin(object.values[index], KeyVariants.DEPTH);
    Object copy = twin == object.values[index] ? null : object.copyWith(index, twin);
    if (copy != null && !object.isEqualTo(copy)) {
      throw cannotReproduce(object, index);
    }
  }

  /** Finds an {@code equals} that ignores a part of a field's value. */
  private static void checkNeighbors(KeyObject object, int index) {
    List<Object> copies =
        KeyVariants.neighbors(object, index, KeyVariants.DEPTH).stream()
            .map(neighbor -> object.copyWith(index, neighbor))
            .filter(Objects::nonNull)
            .toList();
    copies.forEach(copy -> checkVariant(object, index, copy));
    if (copies.isEmpty() && object.type.isRecord() && object.copyWith(index, null) == null) {
      throw cannotReproduce(object, index); // The constructor has rejected every experiment.
    }
  }

  /** Finds an unordered pair or a ratio, of a field and the next field of the same type. */
  private static void checkPair(KeyObject object, int index) {
    Field field = object.fields.get(index);
    int next = index + 1;
    while (next < object.values.length && object.fields.get(next).getType() != field.getType()) {
      next++;
    }
    if (next == object.values.length || (object.isCleared(index) && object.isCleared(next))) {
      return;
    }
    @Nullable Object[] changed = object.values.clone();
    changed[index] = object.values[next];
    changed[next] = object.values[index];
    checkVariant(object, index, object.copy(changed));
    if (object.values[index] instanceof Number first
        && object.values[next] instanceof Number second
        && KeyVariants.isInteger(first)) {
      changed[index] = KeyVariants.plus(first, first.longValue());
      changed[next] = KeyVariants.plus(second, second.longValue());
      checkVariant(object, index, object.copy(changed));
    }
  }

  private static void checkVariant(KeyObject object, int index, @Nullable Object variant) {
    if (variant != null && object.isEqualTo(variant)) {
      KeyObject reduced = KeyObject.of(variant);
      if (reduced == null || !KeyObject.areEqual(reduced.values, object.values)) {
        throw cannotReproduce(object, index);
      }
    }
  }

  private static UncacheableException equalsOnlyItself(Object key) {
    return UncacheableException.of(key.getClass(), "which equals only itself");
  }

  private static UncacheableException cannotReproduce(KeyObject object, int index) {
    return UncacheableException.of(
        object.type,
        "whose equals treats the field '%s' in a way that other JVMs cannot reproduce"
            .formatted(object.fields.get(index).getName()));
  }
}
