package dev.trimaran.raft.typed.encoding;

import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import tools.jackson.core.JsonToken;

/** An {@code OptionalInt}, {@code OptionalLong} or {@code OptionalDouble}, like an Optional. */
record OptionalNumberShape(Object empty, Shape number) implements Shape {

  static final Map<Class<?>, OptionalNumberShape> ALL =
      Map.of(
          OptionalInt.class,
          new OptionalNumberShape(OptionalInt.empty(), ScalarShape.of(int.class)),
          OptionalLong.class,
          new OptionalNumberShape(OptionalLong.empty(), ScalarShape.of(long.class)),
          OptionalDouble.class,
          new OptionalNumberShape(OptionalDouble.empty(), ScalarShape.of(double.class)));

  @Override
  public void write(Object value, Output out) {
    out.json.writeStartArray();
    switch (value) {
      case OptionalInt optional -> optional.ifPresent(content -> out.write(number, content));
      case OptionalLong optional -> optional.ifPresent(content -> out.write(number, content));
      default -> ((OptionalDouble) value).ifPresent(content -> out.write(number, content));
    }
    out.json.writeEndArray();
  }

  @Override
  public Object read(Input in) {
    in.require(in.json.currentToken() == JsonToken.START_ARRAY);
    if (in.json.nextToken() == JsonToken.END_ARRAY) {
      return empty;
    }
    Object content = number.read(in);
    in.require(in.json.nextToken() == JsonToken.END_ARRAY);
    return switch (content) {
      case Integer each -> OptionalInt.of(each);
      case Long each -> OptionalLong.of(each);
      default -> OptionalDouble.of((Double) content);
    };
  }
}
