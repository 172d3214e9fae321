package dev.trimaran.json;

import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;

/**
 * Parses the output of {@link Record#toString}, such as {@code Seat[row=1, letter=a]}, back into a
 * record.
 */
final class RecordText {

  private RecordText() {}

  /** Parses the text, or returns null if it does not represent a record of the given type. */
  static @Nullable Object read(Class<?> type, String text, DeserializationContext context) {
    return PlainTypes.concreteTypes(type)
        .filter(candidate ->
            candidate.isRecord()
                && text.startsWith(candidate.getSimpleName() + "[")
                && text.endsWith("]"))
        .findFirst()
        .map(candidate ->
            record(candidate, text.substring(text.indexOf('[') + 1, text.length() - 1), context))
        .orElse(null);
  }

  private static @Nullable Object record(
      Class<?> type, String text, DeserializationContext context) {
    List<RecordComponent> components = List.of(type.getRecordComponents());
    @Nullable Object[] values = new @Nullable Object[components.size()];
    int from = 0;
    for (int i = 0; i < values.length; i++) {
      from += components.get(i).getName().length() + 1;
      boolean last = i + 1 == values.length;
      int to = last ? text.length() : text.indexOf(", " + components.get(i + 1).getName() + "=");
      if (to < from) {
        return null;
      }
      values[i] = value(components.get(i), text.substring(from, to), context);
      from = to + 2;
    }
    try {
      var constructor =
          type.getDeclaredConstructor(
              components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }

  private static @Nullable Object value(
      RecordComponent component, String text, DeserializationContext context) {
    if (text.equals("null") && !component.getType().isPrimitive()) {
      return null;
    }
    return component.getType() == String.class
        ? text
        : context
            .findKeyDeserializer(context.constructType(component.getGenericType()), null)
            .deserializeKey(text, context);
  }
}
