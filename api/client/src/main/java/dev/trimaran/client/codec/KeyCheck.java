package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.json.KotlinClasses;
import dev.trimaran.json.Notation;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/**
 * Checks that the JSON of a key identifies it. That is the case if the JSON decodes to an equal
 * key, because two keys with this JSON are then equal too. A key need not be decodable, so it is
 * also enough if each of its fields has its own property that identifies the field.
 */
final class KeyCheck {
  private static final Comparison.Rules BY_EQUALS =
      new Comparison.Rules() {
        @Override
        public Comparison.Verdict judge(@Nullable Object written, @Nullable Object read) {
          return Objects.equals(written, read)
              ? Comparison.Verdict.SAME
              : Comparison.Verdict.UNDECIDED;
        }
      };

  private KeyCheck() {}

  /** Returns the path of a field that the JSON omits or alters, or null if there is none. */
  static @Nullable String lostField(Object key, JavaType type, String json) {
    String path = lost(key, type, json);
    return path == null ? null : Comparison.rootName(key) + path;
  }

  private static @Nullable String lost(@Nullable Object value, JavaType type, String json) {
    if (decodes(value, type, json)) {
      return null;
    }
    Map<String, String> parts = StoredJson.parts(json);
    if (value instanceof List<?> list && type.isCollectionLikeType()) {
      for (int i = 0; i < list.size(); i++) {
        String path =
            lost(list.get(i), type.getContentType(), parts.getOrDefault(String.valueOf(i), "null"));
        if (path != null) {
          return "[" + i + "]" + path;
        }
      }
      return null;
    }
    if (value == null || !type.hasRawClass(value.getClass()) || type.isArrayType()) {
      return "";
    }
    ClassFields fields = ClassFields.of(value.getClass());
    if (!fields.isAccessible() || (fields.jdkBase() != Object.class && !type.isRecordType())) {
      return "";
    }
    return lostInFields(value, type, StoredJson.isObject(json) ? parts : Map.of("", json));
  }

  private static @Nullable String lostInFields(
      Object value, JavaType type, Map<String, String> parts) {
    List<Field> fields = ClassFields.of(value.getClass()).all();
    Map<String, String> renamed = new LinkedHashMap<>(parts);
    fields.forEach(field -> renamed.remove(field.getName()));
    for (Field field : fields) {
      if (BY_EQUALS.ignores(value, field) || KotlinClasses.isLazyInDataClass(field)) {
        continue;
      }
      Object content = ClassFields.get(field, value);
      JavaType declared =
          Notation.keyWriter()
              .getTypeFactory()
              .resolveMemberType(
                  field.getGenericType(),
                  type.findSuperType(field.getDeclaringClass()).getBindings());
      String json = parts.get(field.getName());
      if (json == null) {
        json =
            renamed.values().stream()
                .filter(each -> lost(content, declared, each) == null)
                .findFirst()
                .orElse("null");
        renamed.values().remove(json);
      }
      String path = lost(content, declared, json);
      if (path != null) {
        return "." + field.getName() + path;
      }
    }
    return null;
  }

  private static boolean decodes(@Nullable Object value, JavaType type, String json) {
    try {
      Type declared = type.hasGenericTypes() || type.isArrayType() ? type : type.getRawClass();
      Object copy = Notation.ENTRIES.checked().codec(declared).decode(json.getBytes(UTF_8));
      return Comparison.between(value, copy, BY_EQUALS) == null;
    } catch (RuntimeException e) {
      return false;
    }
  }
}
