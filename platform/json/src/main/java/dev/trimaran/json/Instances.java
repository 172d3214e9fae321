package dev.trimaran.json;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Creates three kinds of object that Jackson cannot create correctly: singletons, such as a Kotlin
 * {@code object}, Java classes whose constructors have no parameter names, and classes whose
 * constructor would replace a field's default with the null of a missing argument.
 */
final class Instances extends SimpleModule {

  private static final long serialVersionUID = 1;

  private final transient Mappers mappers;

  Instances(Mappers mappers) {
    super("instances");
    this.mappers = mappers;
  }

  @Override
  public void setupModule(SetupContext context) {
    context.addDeserializerModifier(new Singletons());
    context.addValueInstantiators(new Allocations());
    context.addValueInstantiators(new MissingArguments(mappers));
    context.addValueInstantiators(new RecordConstructors());
  }

  private static final class Singletons extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public ValueDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
      Class<?> type = bean.getBeanClass();
      if (!StoredFields.isPlainClass(type)
          || !Stream.of(type.getDeclaredConstructors()).allMatch(Singletons::isHiddenDefault)) {
        return reader;
      }
      for (Field field : type.getDeclaredFields()) {
        if (field.getName().equals("INSTANCE")
            && Modifier.isStatic(field.getModifiers())
            && field.trySetAccessible()
            && ClassFields.get(field, null) instanceof Object instance
            && instance.getClass() == type) {
          return new Singleton(reader, instance);
        }
      }
      return reader;
    }

    private static boolean isHiddenDefault(Constructor<?> constructor) {
      return Modifier.isPrivate(constructor.getModifiers()) && constructor.getParameterCount() == 0;
    }
  }

  private static final class Singleton extends DelegatingDeserializer {
    private final Object instance;

    Singleton(ValueDeserializer<?> delegate, Object instance) {
      super(delegate);
      this.instance = instance;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
      return new Singleton(delegate, instance);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
      super.deserialize(parser, context);
      return instance;
    }
  }

  /**
   * Allocates an object without running a constructor, as Java serialization does. Initializers run
   * only for the properties that the JSON lacks, so Kotlin classes and classes with transient
   * fields are excluded.
   */
  private static final class Allocations extends ValueInstantiators.Base {
    @Override
    public ValueInstantiator modifyValueInstantiator(
        DeserializationConfig config, BeanDescription.Supplier bean, ValueInstantiator usual) {
      Class<?> type = bean.getBeanClass();
      if (usual.canCreateUsingDefault()
          || usual.canCreateFromObjectWith()
          || usual.canCreateUsingDelegate()
          || usual.canCreateUsingArrayDelegate()
          || !StoredFields.isPlainClass(type)
          || Modifier.isAbstract(type.getModifiers())
          || KotlinClasses.isKotlin(type)
          || ClassFields.of(type).jdkBase() != Object.class
          || !ClassFields.of(type).all().stream().allMatch(field -> isSettable(bean, field))) {
        return usual;
      }
      Constructor<?> allocator = allocatorOf(type);
      return allocator == null ? usual : new Allocation(usual, allocator);
    }

    private static boolean isSettable(BeanDescription.Supplier bean, Field field) {
      return bean.get().findProperties().stream()
          .anyMatch(each -> each.hasField() && each.getField().getMember().equals(field));
    }

    /** Returns null if the application does not have the module {@code jdk.unsupported}. */
    private static @Nullable Constructor<?> allocatorOf(Class<?> type) {
      try {
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        return (Constructor<?>)
            factory
                .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(
                    factory.getMethod("getReflectionFactory").invoke(null),
                    type,
                    Object.class.getConstructor());
      } catch (ReflectiveOperationException e) {
        return null;
      }
    }
  }

  static final class Allocation extends ValueInstantiator.Delegating {
    private static final long serialVersionUID = 1;

    private final transient Constructor<?> allocator;

    Allocation(ValueInstantiator usual, Constructor<?> allocator) {
      super(usual);
      this.allocator = allocator;
    }

    @Override
    public ValueInstantiator createContextual(
        DeserializationContext context, BeanDescription.Supplier bean) {
      return this;
    }

    @Override
    public boolean canInstantiate() {
      return true;
    }

    @Override
    public boolean canCreateUsingDefault() {
      return true;
    }

    @Override
    public Object createUsingDefault(DeserializationContext context) {
      try {
        return allocator.newInstance();
      } catch (ReflectiveOperationException e) {
        return context.handleInstantiationProblem(getValueClass(), null, e);
      }
    }
  }
}
