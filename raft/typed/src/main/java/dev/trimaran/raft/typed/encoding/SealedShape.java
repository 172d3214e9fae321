package dev.trimaran.raft.typed.encoding;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import tools.jackson.core.JsonToken;

/**
 * A sealed interface, as an object whose only property is the simple name of the implementation.
 */
record SealedShape(Class<?> type, Map<String, Shape> variants) implements Shape {

  @Override
  public void write(Object value, Output out) {
    Class<?> variant =
        value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    out.json.writeStartObject().writeName(variant.getSimpleName());
    out.write(requireNonNull(variants.get(variant.getSimpleName())), value);
    out.json.writeEndObject();
  }

  @Override
  public Object read(Input in) {
    in.require(in.json.currentToken() == JsonToken.PROPERTY_NAME);
    Shape variant = variants.get(in.json.currentName());
    if (variant == null) {
      throw in.unknown(type, in.json.currentName());
    }
    Object value = in.readNext(variant);
    in.require(value != null && in.json.nextToken() == JsonToken.END_OBJECT);
    return requireNonNull(value);
  }
}
