package dev.trimaran.raft.typed.encoding;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * A record or a plain class, as an object with a property for each field.
 *
 * <p>Older code can read a record until a new component is used: if a component has the default
 * value of its type, its name starts with a question mark, and a reader may ignore it. Version 1
 * omits such a component, so it cannot distinguish a stored 0 from a component that is new.
 */
record ObjectShape(Structure structure, Map<String, Property> properties) implements Shape {

  static final String IGNORABLE = "?";

  /**
   * @param absent the default value of the field's type
   * @param ignorableName the name that is stored with that value
   */
  record Property(Field field, Shape shape, @Nullable Object absent, String ignorableName) {
    Property(Field field, Shape shape) {
      this(field, shape, Structure.absent(field), IGNORABLE + field.getName());
    }

    boolean hasAlias(String name) {
      JsonAlias alias = field.getAnnotation(JsonAlias.class);
      return alias != null && List.of(alias.value()).contains(name);
    }
  }

  /** A record with a mutable component counts, because its constructor may copy that component. */
  @Override
  public boolean isMutable(Object value) {
    if (!(value instanceof Record)) {
      return true;
    }
    for (Property property : properties.values()) {
      Object content = property.field().getType().isPrimitive() ? null : get(property, value);
      if (content != null && property.shape().isMutable(content)) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable Object get(Property property, Object owner) {
    return Structure.get(property.field(), owner);
  }

  @Override
  public void write(Object value, Output out) {
    Field outer = out.field;
    out.json.writeStartObject();
    for (Property property : properties.values()) {
      Object content = get(property, value);
      boolean isIgnorable = value instanceof Record && Objects.equals(property.absent(), content);
      if (!isIgnorable || out.form == Output.Form.CURRENT) {
        out.field = property.field();
        out.json.writeName(isIgnorable ? property.ignorableName() : property.field().getName());
        out.write(property.shape(), content);
      }
    }
    out.json.writeEndObject();
    out.field = outer;
  }

  @Override
  public Object read(Input in) {
    in.require(in.isObject());
    Field outer = in.field;
    Map<Field, @Nullable Object> values = new HashMap<>();
    String ignored = null;
    for (; in.json.currentToken() == JsonToken.PROPERTY_NAME; in.json.nextToken()) {
      boolean isIgnorable = in.json.currentName().startsWith(IGNORABLE);
      String name = in.json.currentName().substring(isIgnorable ? 1 : 0);
      Property property = property(name);
      if (property != null) {
        readField(in, property, values);
        if (isIgnorable && property.absent() != null) { // An unused null becomes an empty optional.
          values.putIfAbsent(property.field(), property.absent());
        }
      } else if (isDropped(name)) {
        in.skipNext();
      } else if (isIgnorable) {
        in.skipNext();
        ignored = name;
      } else if (structure.type().isRecord()) {
        throw unknown(name);
      } else {
        in.unused.skip(in.json, () -> unknown(name));
        ignored = name;
      }
    }
    in.field = outer;
    if (in.isStrict && ignored != null && values.size() < properties.size()) {
      throw unknown(ignored); // A field that is unknown and one that is missing may be a rename.
    }
    return structure.create(values, in.isStrict);
  }

  private void readField(Input in, Property property, Map<Field, @Nullable Object> values) {
    Field field = property.field();
    if (values.containsKey(field)) {
      throw new IllegalArgumentException(
          Structure.label(field)
              + " is stored under two names; move one from its @JsonAlias to the class's"
              + " @JsonIgnoreProperties");
    }
    in.field = field;
    Object value = in.readNext(property.shape());
    in.require(value != null || !field.getType().isPrimitive());
    values.put(field, value);
  }

  private @Nullable Property property(String name) {
    Property found = properties.get(name);
    return found != null
        ? found
        : properties.values().stream().filter(each -> each.hasAlias(name)).findFirst().orElse(null);
  }

  private boolean isDropped(String name) {
    var dropped = structure.type().getAnnotation(JsonIgnoreProperties.class);
    return dropped != null && List.of(dropped.value()).contains(name);
  }

  private IllegalArgumentException unknown(String name) {
    boolean isKotlin =
        Stream.of(structure.type().getAnnotations())
            .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
    return new IllegalArgumentException(
        ("%1$s has no '%2$s', only %3$s. If that field was renamed, add @%4$sJsonAlias(\"%2$s\") to"
                + " the new field. If it was removed, add @JsonIgnoreProperties(\"%2$s\") to %1$s")
            .formatted(
                structure.type().getSimpleName(),
                name,
                properties.keySet(),
                isKotlin ? "field:" : ""));
  }
}
