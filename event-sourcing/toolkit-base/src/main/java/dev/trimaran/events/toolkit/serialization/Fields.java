package dev.trimaran.events.toolkit.serialization;

import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.HashSet;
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
 * The fields of a record in JSON. They show whether an event of the same name belongs to another
 * application.
 *
 * @param all fields, including those that earlier releases wrote for getters
 * @param primitives fields that are always written: {@code int}, {@code boolean} and so on
 * @param values fields that would be null if they were missing, although they are not marked as
 *     nullable
 */
record Fields(Set<String> all, Set<String> primitives, Set<String> values) {

  /** The fields that a mapper writes for a class. */
  static Fields of(JsonMapper mapper, Class<?> type) {
    var fields = new Fields(new HashSet<>(), new HashSet<>(), new HashSet<>());
    mapper.acceptJsonFormatVisitor(
        type,
        new JsonFormatVisitorWrapper.Base() {
          @Override
          public JsonObjectFormatVisitor expectObjectFormat(JavaType of) {
            return new JsonObjectFormatVisitor.Base(getContext()) {
              @Override
              public void property(BeanProperty property) {
                fields.add(property, mapper);
              }

              @Override
              public void optionalProperty(BeanProperty property) {
                fields.add(property, mapper);
              }
            };
          }
        });
    if (type.isRecord() && !fields.all.isEmpty()) {
      RecordNames.ofGetters(type).forEach(fields.all::add);
    }
    return fields;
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
      values.add(name);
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
   * The fields that are missing in another application's JSON; null when the JSON may be this
   * application's own, written before the record had all its components.
   *
   * @param present the fields of the JSON
   * @param foreign whether the event is known to be of another class
   */
  @Nullable String lacking(Set<String> present, boolean foreign) {
    if (all.isEmpty()) {
      return null; // the mapper writes this class in its own way
    }
    boolean alien = without(present, all).equals(present);
    if (!foreign && !alien) {
      return null; // this application's record may have lost one component and got another
    }
    boolean others = !all.containsAll(present);
    Set<String> lacking = without(primitives, present);
    if (lacking.isEmpty() && others) {
      lacking = without(values, present);
    }
    return lacking.isEmpty() || !(others || foreign) ? null : String.join(", ", lacking);
  }

  private static Set<String> without(Set<String> some, Set<String> others) {
    return some.stream().filter(one -> !others.contains(one)).collect(Collectors.toSet());
  }

  /** The names of the fields of a JSON object. */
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
