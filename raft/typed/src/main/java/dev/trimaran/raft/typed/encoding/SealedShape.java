package dev.trimaran.raft.typed.encoding;

import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * A sealed interface, as an object whose only property is the simple name of the implementation.
 */
record SealedShape(Class<?> type, Map<String, Shape> variants) implements Shape {

  @Override
  public void writeValue(Object value, JsonGenerator out, boolean canonical) {
    Class<?> variant =
        value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    out.writeStartObject().writeName(variant.getSimpleName());
    Shape.named(variants, variant.getSimpleName(), type).writeValue(value, out, canonical);
    out.writeEndObject();
  }

  @Override
  public Object readValue(JsonParser in) {
    Shape.expect(JsonToken.START_OBJECT, in.currentToken());
    Shape.expect(JsonToken.PROPERTY_NAME, in.nextToken());
    Shape variant = Shape.named(variants, in.currentName(), type);
    in.nextToken();
    Object value = variant.readValue(in);
    Shape.expect(JsonToken.END_OBJECT, in.nextToken());
    return value;
  }
}
