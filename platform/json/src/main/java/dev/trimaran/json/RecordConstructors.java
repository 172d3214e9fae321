package dev.trimaran.json;

import java.lang.reflect.Constructor;
import java.util.Objects;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import tools.jackson.databind.deser.std.StdValueInstantiator;

/**
 * Calls the constructors of records by reflection. Jackson adapts a method handle for each call,
 * which costs about as much as the checks of a read.
 */
final class RecordConstructors extends ValueInstantiators.Base {

  @Override
  public ValueInstantiator modifyValueInstantiator(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueInstantiator usual) {
    return bean.isRecordType()
            && !KotlinClasses.isKotlin(bean.getBeanClass())
            && usual.getClass() == StdValueInstantiator.class
            && usual.canCreateFromObjectWith()
            && usual.getWithArgsCreator().getAnnotated() instanceof Constructor<?> constructor
            && constructor.trySetAccessible()
        ? new Direct((StdValueInstantiator) usual, constructor)
        : usual;
  }

  private static final class Direct extends StdValueInstantiator {
    private static final long serialVersionUID = 1;

    private final transient Constructor<?> constructor;

    Direct(StdValueInstantiator usual, Constructor<?> constructor) {
      super(usual);
      this.constructor = constructor;
    }

    @Override
    public Object createFromObjectWith(
        DeserializationContext context, SettableBeanProperty[] all, PropertyValueBuffer buffer) {
      Object[] arguments = buffer.getParameters(context, all);
      try {
        return constructor.newInstance(arguments);
      } catch (ReflectiveOperationException | IllegalArgumentException e) {
        return context.handleInstantiationProblem(
            getValueClass(), arguments, Objects.requireNonNullElse(e.getCause(), e));
      }
    }
  }
}
