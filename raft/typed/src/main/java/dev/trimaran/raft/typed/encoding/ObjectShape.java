package dev.trimaran.raft.typed.encoding;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * A record or a plain class, as an object with a property for each field. A record omits components
 * that have their default value, so that older code can read it until a new component is used.
 */
record ObjectShape(Structure structure, Map<String, Property> properties) implements Shape {

  record Property(Field field, Shape shape) {}

  @Override
  public void writeValue(Object value, JsonGenerator out, boolean canonical) {
    out.writeStartObject();
    for (Property property : properties.values()) {
      Object content = Structure.get(property.field(), value);
      if (!(value instanceof Record
          && Objects.equals(Structure.absent(property.field()), content))) {
        out.writeName(property.field().getName());
        property.shape().write(content, out, canonical);
      }
    }
    out.writeEndObject();
  }

  @Override
  public Object readValue(JsonParser in) {
    Shape.expect(JsonToken.START_OBJECT, in.currentToken());
    Map<Field, @Nullable Object> values = new HashMap<>();
    while (in.nextToken() != JsonToken.END_OBJECT) {
      String name = in.currentName();
      if (properties.containsKey(name) || structure.type().isRecord()) {
        Property property = Shape.named(properties, name, structure.type());
        in.nextToken();
        values.put(property.field(), property.shape().read(in));
      } else {
        var unused = (UnusedFields) in.objectReadContext();
        unused.skip(in, () -> Shape.unknown(properties, name, structure.type()));
      }
    }
    return structure.create(values);
  }
}
