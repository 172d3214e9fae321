package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.json.JacksonChoices;
import dev.trimaran.json.Notation;
import dev.trimaran.json.ValueException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Carries the properties that a newer version of a class has stored through an update by an older
 * version. A property is unknown if decoding and encoding the stored value drops it. A list that
 * has changed is not searched, because its elements have no identity by which to pair them.
 */
final class UnknownFields {
  private final Encoding encoding;

  /** The properties that name a subtype. A value of another subtype inherits no properties. */
  private final Set<String> typeProperties = new HashSet<>(Set.of(Notation.ENTRIES.typeProperty()));

  private UnknownFields(Encoding encoding) {
    this.encoding = encoding;
    for (Class<?> type : ClassFields.reachableFrom(encoding.type)) {
      JacksonChoices.allOf(type)
          .filter(JsonTypeInfo.class::isInstance)
          .forEach(info -> typeProperties.add(((JsonTypeInfo) info).property()));
    }
  }

  /** Returns {@code next} with the properties that {@code stored} has and {@code known} lacks. */
  static byte[] keep(Encoding encoding, byte[] stored, byte[] known, byte[] next) {
    return new UnknownFields(encoding).merge(text(stored), text(known), text(next)).getBytes(UTF_8);
  }

  private static String text(byte[] json) {
    return new String(json, UTF_8).strip();
  }

  private String merge(String stored, String known, String next) {
    Set<String> names = new HashSet<>();
    String merged =
        merge(
            stored,
            known,
            next,
            name -> {
              names.add(name);
              return true;
            });
    if (readsAs(merged, next)) {
      return merged;
    }
    // The class reads some of the properties, such as an alias, which would undo the update.
    names.removeIf(name -> !readsAs(merge(stored, known, next, name::equals), next));
    return merge(stored, known, next, names::contains);
  }

  private String merge(String stored, String known, String next, Predicate<String> isKept) {
    if (stored.equals(known) || !Stream.of(stored, known, next).allMatch(StoredJson::isObject)) {
      return next;
    }
    Map<String, String> before = StoredJson.parts(known);
    Map<String, String> after = StoredJson.parts(next);
    if (typeProperties.stream()
        .anyMatch(name -> !Objects.equals(before.get(name), after.get(name)))) {
      return next;
    }
    StoredJson.parts(stored)
        .forEach((name, json) -> {
          String understood = before.get(name);
          if (understood != null) {
            after.computeIfPresent(
                name,
                (_, changed) ->
                    changed.equals(understood) && !StoredJson.isObject(json)
                        ? json
                        : merge(json, understood, changed, isKept));
          } else if (isKept.test(name)) {
            after.putIfAbsent(name, json);
          }
        });
    return StoredJson.object(after);
  }

  private boolean readsAs(String merged, String next) {
    try {
      Object expected = encoding.read(next.getBytes(UTF_8));
      Object actual = encoding.read(merged.getBytes(UTF_8));
      return Comparison.between(expected, actual, Comparison.Rules.DEFAULT) == null
          || Arrays.equals(encoding.writeValue(expected), encoding.writeValue(actual));
    } catch (ValueException e) {
      // The update has omitted an empty field. Failing later reads is better than losing data.
      return e.isPossibleRename();
    }
  }
}
