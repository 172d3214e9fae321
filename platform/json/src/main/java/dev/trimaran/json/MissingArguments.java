package dev.trimaran.json;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/** Passes a field's default to the constructor if the JSON lacks that argument. */
final class MissingArguments extends ValueInstantiators.Base {

  private final Mappers mappers;

  MissingArguments(Mappers mappers) {
    this.mappers = mappers;
  }

  @Override
  public ValueInstantiator modifyValueInstantiator(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueInstantiator usual) {
    Class<?> type = bean.getBeanClass();
    if (!usual.canCreateFromObjectWith()
        || !StoredFields.hasOwnFields(type)
        || (KotlinClasses.isKotlin(type) && mappers.hasKotlinModule())) {
      return usual;
    }
    Map<String, Field> fields = new HashMap<>();
    for (BeanPropertyDefinition property : bean.get().findProperties()) {
      Field field = ObjectLayout.fieldOf(property, type);
      if (field != null && !ObjectLayout.isOmittedIfEmpty(mappers, type, property.getName())) {
        fields.put(property.getName(), field);
      }
    }
    return new Defaults(usual, fields);
  }

  private static final class Defaults extends ValueInstantiator.Delegating {
    private static final long serialVersionUID = 1;

    /** The fields that get a default, by the names of their properties. */
    private final transient Map<String, Field> fields;

    /** Kotlin's constructor that also takes bit masks of the arguments to replace by defaults. */
    private final transient @Nullable Constructor<?> masked;

    Defaults(ValueInstantiator usual, Map<String, Field> fields) {
      super(usual);
      this.fields = fields;
      this.masked =
          KotlinClasses.isKotlin(getValueClass())
                  && usual.getWithArgsCreator() != null
                  && usual.getWithArgsCreator().getAnnotated() instanceof Constructor<?> primary
              ? maskedVariantOf(primary)
              : null;
    }

    private static @Nullable Constructor<?> maskedVariantOf(Constructor<?> primary) {
      int count = primary.getParameterCount();
      return Stream.of(primary.getDeclaringClass().getDeclaredConstructors())
          .filter(each -> each.isSynthetic() && each.trySetAccessible())
          .filter(each -> each.getParameterCount() == count + Math.ceilDiv(count, Integer.SIZE) + 1)
          .filter(each ->
              Arrays.equals(
                  each.getParameterTypes(), 0, count, primary.getParameterTypes(), 0, count))
          .findFirst()
          .orElse(null);
    }

    @Override
    public ValueInstantiator createContextual(
        DeserializationContext context, BeanDescription.Supplier bean) {
      return new Defaults(delegate().createContextual(context, bean), fields);
    }

    @Override
    public Object createFromObjectWith(
        DeserializationContext context, SettableBeanProperty[] all, PropertyValueBuffer arguments) {
      if (masked != null && !arguments.isComplete()) {
        return createMasked(masked, context, all, arguments);
      }
      for (int i = 0; i < all.length && !arguments.isComplete(); i++) {
        Field field = arguments.hasParameter(all[i]) ? null : fields.get(all[i].getName());
        Object initial = field == null ? null : Initializers.run(getValueClass(), field, context);
        if (ClassFields.boxed(all[i].getType().getRawClass()).isInstance(initial)) {
          arguments.assignParameter(all[i], initial);
        }
      }
      return super.createFromObjectWith(context, all, arguments);
    }

    private Object createMasked(
        Constructor<?> constructor,
        DeserializationContext context,
        SettableBeanProperty[] all,
        PropertyValueBuffer arguments) {
      int[] masks = new int[constructor.getParameterCount() - all.length - 1];
      for (int i = 0; i < all.length; i++) {
        if (!arguments.hasParameter(all[i]) && fields.containsKey(all[i].getName())) {
          masks[i / Integer.SIZE] |= 1 << (i % Integer.SIZE);
        }
      }
      Object[] values =
          Arrays.copyOf(arguments.getParameters(context, all), constructor.getParameterCount());
      for (int i = 0; i < masks.length; i++) {
        values[all.length + i] = masks[i];
      }
      try {
        return constructor.newInstance(values);
      } catch (ReflectiveOperationException e) {
        return context.handleInstantiationProblem(getValueClass(), null, e.getCause());
      }
    }
  }
}
