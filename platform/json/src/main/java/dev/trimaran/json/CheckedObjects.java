package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserSequence;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.util.ClassUtil;
import tools.jackson.databind.util.NameTransformer;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Wraps Jackson's reader of each record and class, to apply {@link ClassChanges} to its objects.
 */
final class CheckedObjects extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1;

  private final transient Mappers mappers;

  /** The class that each builder builds. */
  private final transient Map<Class<?>, Class<?>> built = new ConcurrentHashMap<>();

  CheckedObjects(Mappers mappers) {
    this.mappers = mappers;
  }

  @Override
  public BeanDeserializerBuilder updateBuilder(
      DeserializationConfig config,
      BeanDescription.Supplier bean,
      BeanDeserializerBuilder builder) {
    if (builder.getBuildMethod() != null) {
      built.put(bean.getBeanClass(), builder.getBuildMethod().getRawReturnType());
    }
    for (BeanPropertyDefinition each : bean.get().findProperties()) {
      SettableBeanProperty property = builder.findProperty(each.getFullName());
      if (property != null
          && UnreadableFields.contain(
              mappers.base,
              each,
              property,
              builder.getValueInstantiator().canCreateFromObjectWith())) {
        builder.removeProperty(each.getFullName());
      }
    }
    return builder;
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
    // A class with an any-setter has no unknown fields. Jackson must see an inner class's reader.
    if (!(innermost(reader) instanceof BeanDeserializerBase)
        || bean.get().findAnySetterAccessor() != null
        || ClassUtil.isNonStaticInnerClass(bean.getBeanClass())) {
      return reader;
    }
    return new Checked(reader, bean.get(), Set.of());
  }

  static ValueDeserializer<?> innermost(ValueDeserializer<?> reader) {
    return reader.getDelegatee() == null ? reader : innermost(reader.getDelegatee());
  }

  private final class Checked extends DelegatingDeserializer {
    private final BeanDescription bean;

    /** The names that the enclosing class's property declares as dropped. */
    private final Set<String> dropped;

    /** Null until the first read, when Jackson has resolved the properties. */
    private volatile @Nullable ObjectLayout layout;

    Checked(ValueDeserializer<?> delegate, BeanDescription bean, Set<String> dropped) {
      super(delegate);
      this.bean = bean;
      this.dropped = dropped;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
      return new Checked(delegate, bean, dropped);
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property) {
      var contextual = (Checked) super.createContextual(context, property);
      if (property != null
          && (property.getAnnotation(JsonSerialize.class) != null
              || property.getAnnotation(JsonIdentityInfo.class) != null)) {
        return contextual._delegatee; // The property has a notation of its own.
      }
      JsonIgnoreProperties ignored =
          property == null ? null : property.getAnnotation(JsonIgnoreProperties.class);
      return ignored == null
          ? contextual
          : new Checked(contextual._delegatee, bean, Set.copyOf(List.of(ignored.value())));
    }

    /** The enclosing object's layout has the fields of an unwrapped part. */
    @Override
    @SuppressWarnings("unchecked") // Jackson passes its readers around without their types.
    public ValueDeserializer<Object> unwrappingDeserializer(
        DeserializationContext context, NameTransformer names) {
      return (ValueDeserializer<Object>) _delegatee.unwrappingDeserializer(context, names);
    }

    private ObjectLayout layout() {
      ObjectLayout current = layout;
      if (current == null) {
        Class<?> type = built.getOrDefault(bean.getBeanClass(), bean.getBeanClass());
        current = new ObjectLayout(mappers, bean, (BeanDeserializerBase) innermost(this), type);
        current.known.addAll(dropped);
        layout = current;
      }
      return current;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
      JsonToken start = parser.currentToken();
      if (start != JsonToken.START_OBJECT
          && start != JsonToken.PROPERTY_NAME
          && start != JsonToken.END_OBJECT) {
        if (start != null
            && start.isScalarValue()
            && start != JsonToken.VALUE_EMBEDDED_OBJECT
            && isWrittenAsObject()) {
          // Jackson would pass a number or a text to any constructor with one parameter.
          return context.reportInputMismatch(
              this,
              ("the stored value is not a %s: declare the type that was written, or mark a"
                      + " constructor that takes it with @JsonCreator(mode = DELEGATING)")
                  .formatted(layout().type.getSimpleName()));
        }
        return super.deserialize(parser, context);
      }
      ObjectLayout fields = layout();
      var names =
          new NameRecorder(
              parser instanceof JsonParserSequence ? buffer(parser, context) : parser, fields);
      Object value;
      try {
        value = _delegatee.deserialize(names, context);
      } catch (JacksonException e) {
        if (names.isAtEnd()) { // A rename explains why the constructor rejects a null.
          new ClassChanges(mappers, fields, names).check(null, context);
        }
        throw e;
      }
      if (!(names.hasAllFields() && names.others().isEmpty()) && fields.type.isInstance(value)) {
        new ClassChanges(mappers, fields, names).check(value, context);
      }
      return value;
    }

    private boolean isWrittenAsObject() {
      return !mappers.isCustom()
          && !layout().fields.isEmpty()
          && JacksonChoices.allOf(layout().type).findAny().isEmpty()
          && !KotlinClasses.isKotlin(layout().type);
    }

    /** If the subtype's name is not the first property, the object's tokens have two sources. */
    private static JsonParser buffer(JsonParser parser, DeserializationContext context) {
      TokenBuffer buffer = context.bufferForInputBuffering(parser);
      buffer.writeStartObject();
      if (parser.hasToken(JsonToken.START_OBJECT)) {
        parser.nextToken();
      }
      for (; parser.hasToken(JsonToken.PROPERTY_NAME); parser.nextToken()) {
        buffer.copyCurrentStructure(parser);
      }
      buffer.writeEndObject();
      return buffer.asParserOnFirstToken(context);
    }
  }
}
