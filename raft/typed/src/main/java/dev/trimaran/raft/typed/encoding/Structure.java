package dev.trimaran.raft.typed.encoding;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reflective access to the stored fields of a record or a plain class. */
record Structure(Class<?> type, Constructor<?> constructor, List<Field> fields) {

  private static final ClassValue<Structure> CACHE =
      new ClassValue<>() {
        @Override
        protected Structure computeValue(Class<?> type) {
          return inspect(type);
        }
      };

  /** Only a final class guarantees that a value has no fields besides the declared ones. */
  static boolean supports(Class<?> type) {
    return type.isRecord()
        || (Modifier.isFinal(type.getModifiers())
            && type.getSuperclass() == Object.class
            && !type.isArray()
            && !type.isHidden()
            && !type.getName().startsWith("java."));
  }

  static Structure of(Class<?> type) {
    return CACHE.get(type);
  }

  private static Structure inspect(Class<?> type) {
    try {
      List<Field> fields = new ArrayList<>();
      Constructor<?> constructor;
      if (type.isRecord()) {
        for (RecordComponent component : type.getRecordComponents()) {
          fields.add(type.getDeclaredField(component.getName()));
        }
        constructor =
            type.getDeclaredConstructor(
                fields.stream().map(Field::getType).toArray(Class<?>[]::new));
      } else {
        Stream.of(type.getDeclaredFields())
            .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
            .forEach(fields::add);
        constructor = type.getDeclaredConstructor();
      }
      constructor.setAccessible(true);
      fields.forEach(field -> field.setAccessible(true));
      return new Structure(type, constructor, List.copyOf(fields));
    } catch (NoSuchMethodException | NoSuchFieldException e) {
      throw new IllegalArgumentException(
          type.getName()
              + " cannot be created; give it a constructor without parameters,"
              + " and make it static if it is nested",
          e);
    } catch (InaccessibleObjectException e) {
      throw new IllegalArgumentException(
          "%s is not accessible; add 'opens %s' to its module"
              .formatted(type.getName(), type.getPackageName()),
          e);
    }
  }

  static @Nullable Object get(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the value of a record component that is absent from the data. */
  static @Nullable Object absent(Field field) {
    if (field.getType().isPrimitive()) {
      return Array.get(Array.newInstance(field.getType(), 1), 0);
    }
    return field.getType() == Optional.class ? Optional.empty() : null;
  }

  /** Creates an instance. In a plain class, a field without a value keeps its initial value. */
  Object create(Map<Field, @Nullable Object> values) {
    try {
      if (type.isRecord()) {
        @Nullable Object[] arguments = new Object[fields.size()];
        for (int i = 0; i < arguments.length; i++) {
          Field field = fields.get(i);
          arguments[i] = values.containsKey(field) ? values.get(field) : absent(field);
        }
        return constructor.newInstance(arguments);
      }
      Object instance = constructor.newInstance();
      for (Field field : values.keySet()) {
        field.set(instance, values.get(field));
      }
      return instance;
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new IllegalArgumentException(
          "the constructor of " + type.getName() + " failed: " + e.getCause(), e);
    }
  }
}
