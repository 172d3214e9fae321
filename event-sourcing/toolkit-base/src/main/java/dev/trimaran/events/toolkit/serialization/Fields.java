package dev.trimaran.events.toolkit.serialization;

import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;

/**
 * The names of the JSON fields that are written for a record class. They are compared with the
 * fields of a stored event to detect that another application wrote the event, using the same type
 * name for a different class.
 *
 * @param all the names of all fields, including the fields that earlier releases wrote for getters
 * @param primitives the names of the fields of primitive type, which are always written
 * @param requiredReferences the names of the fields of reference type that are neither nullable nor
 *     optional. If such a field is missing from the JSON, the record gets an unexpected null
 */
record Fields(Set<String> all, Set<String> primitives, Set<String> requiredReferences) {

  /** Returns the fields that the mapper writes for a class. */
  static Fields of(JsonMapper mapper, Class<?> type) {
    var fields = new Fields(new HashSet<>(), new HashSet<>(), new HashSet<>());
    properties(mapper, type).forEach(property -> fields.add(property, mapper));
    if (type.isRecord() && !fields.all.isEmpty()) {
      RecordNames.legacyGetterFields(type).forEach(fields.all::add);
    }
    return fields;
  }

  /** Returns the properties that the mapper writes, which are none for a custom serializer. */
  static List<BeanProperty> properties(JsonMapper mapper, Class<?> type) {
    List<BeanProperty> properties = new ArrayList<>();
    mapper.acceptJsonFormatVisitor(
        type,
        new JsonFormatVisitorWrapper.Base() {
          @Override
          public JsonObjectFormatVisitor expectObjectFormat(JavaType of) {
            return new JsonObjectFormatVisitor.Base(getContext()) {
              @Override
              public void property(BeanProperty property) {
                properties.add(property);
              }

              @Override
              public void optionalProperty(BeanProperty property) {
                properties.add(property);
              }
            };
          }
        });
    return properties;
  }

  private void add(BeanProperty property, JsonMapper mapper) {
    String name = property.getName();
    all.add(name);
    var aliases = property.findAliases(mapper.deserializationConfig());
    all.addAll(aliases.stream().map(PropertyName::getSimpleName).toList());
    boolean component =
        property.getMember() != null
            && property.getMember().getDeclaringClass().isRecord()
            && property.getMember().getName().equals(name);
    if (!component || !aliases.isEmpty()) {
      return;
    }
    if (property.getType().isPrimitive()) {
      primitives.add(name);
    } else if (!property.getType().getRawClass().getName().startsWith("java.util.Optional")
        && !mayBeNull(property.getMember().getDeclaringClass(), name)) {
      requiredReferences.add(name);
    }
  }

  private static boolean mayBeNull(Class<?> record, String name) {
    return Arrays.stream(record.getRecordComponents())
        .filter(component -> component.getName().equals(name))
        .flatMap(component -> Arrays.stream(component.getAnnotatedType().getAnnotations()))
        .map(Annotation::annotationType)
        .anyMatch(annotation -> annotation.getSimpleName().equals("Nullable"));
  }

  /**
   * Checks whether a stored event appears to come from another application. If it does, returns the
   * names of the expected fields that it lacks. Returns null if the event could have been written
   * by an older version of this application's record.
   *
   * @param present the fields that the event's JSON contains
   * @param fromOtherClass whether the event's metadata names a different Java class
   */
  @Nullable String missing(Set<String> present, boolean fromOtherClass) {
    if (all.isEmpty()) {
      return null; // the class has a custom serializer
    }
    if (all.containsAll(present)) {
      return null; // the record has only gained components, wherever its class has moved
    }
    boolean unrelated = without(present, all).equals(present);
    if (!fromOtherClass && !unrelated) {
      return null; // the record may have lost one component and gained another
    }
    Set<String> missing = without(primitives, present);
    if (missing.isEmpty()) {
      missing = without(requiredReferences, present);
    }
    return missing.isEmpty() ? null : String.join(", ", missing);
  }

  private static Set<String> without(Set<String> names, Set<String> others) {
    return names.stream().filter(name -> !others.contains(name)).collect(Collectors.toSet());
  }

  /** Returns the field names of a JSON object. */
  static Set<String> present(JsonMapper mapper, byte[] json) {
    Set<String> names = new HashSet<>();
    try (JsonParser parser = mapper.createParser(json)) {
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
          names.add(parser.currentName());
          parser.nextToken();
          parser.skipChildren();
        }
      }
    }
    return names;
  }
}
