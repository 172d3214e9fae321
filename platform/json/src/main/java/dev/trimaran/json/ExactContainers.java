package dev.trimaran.json;

import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.CollectionType;

/** Keeps a set from losing a list's duplicates, and a primitive array from cutting its numbers. */
final class ExactContainers extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public ValueDeserializer<?> modifyCollectionDeserializer(
      DeserializationConfig config,
      CollectionType type,
      BeanDescription.Supplier bean,
      ValueDeserializer<?> reader) {
    return type.isTypeOrSubTypeOf(Set.class) && ExactScalars.isJacksons(reader)
        ? new Distinct(reader)
        : reader;
  }

  @Override
  public ValueDeserializer<?> modifyArrayDeserializer(
      DeserializationConfig config,
      ArrayType type,
      BeanDescription.Supplier bean,
      ValueDeserializer<?> reader) {
    return type.getContentType().isPrimitive() && ExactScalars.isJacksons(reader)
        ? new Primitives(reader)
        : reader;
  }

  private static final class Distinct extends DelegatingDeserializer {
    Distinct(ValueDeserializer<?> delegate) {
      super(delegate);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
      return new Distinct(delegate);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
      TokenStreamContext array =
          parser.hasToken(JsonToken.START_ARRAY) ? parser.streamReadContext() : null;
      Object value = super.deserialize(parser, context);
      if (array != null && value instanceof Set<?> set && set.size() < array.getEntryCount()) {
        return context.reportInputMismatch(
            this, "the stored elements have duplicates, which a set would lose: declare a List");
      }
      return value;
    }
  }

  /** Shows each doubtful element to the reader that {@link ExactScalars} checks. */
  private static final class Primitives extends DelegatingDeserializer {
    Primitives(ValueDeserializer<?> delegate) {
      super(delegate);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
      return new Primitives(delegate);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
      if (!parser.hasToken(JsonToken.START_ARRAY)) {
        return super.deserialize(parser, context);
      }
      Class<?> type = handledType().componentType();
      ValueDeserializer<?> reader = context.findRootValueDeserializer(context.constructType(type));
      boolean holdsIntegers = type == short.class || type == int.class || type == long.class;
      var checking =
          new JsonParserDelegate(parser) {
            @Override
            public JsonToken nextToken() {
              JsonToken token = delegate.nextToken();
              if (token.isScalarValue()
                  && !(holdsIntegers && token == JsonToken.VALUE_NUMBER_INT)) {
                reader.deserialize(delegate, context);
              }
              return token;
            }
          };
      return super.deserialize(checking, context);
    }
  }
}
