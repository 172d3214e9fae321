package dev.trimaran.raft.typed.encoding;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reflective access to the stored fields of a record or a plain class.
 *
 * @param lombokDefaults the methods to which {@code @Builder.Default} moves initializers, by name
 * @param kotlinConstructor the variant of the constructor that evaluates Kotlin's default arguments
 * @param singleton the field with the only instance of a Kotlin {@code object}
 */
record Structure(
    Class<?> type,
    Constructor<?> constructor,
    List<Field> fields,
    Map<String, Method> lombokDefaults,
    @Nullable Constructor<?> kotlinConstructor,
    @Nullable Field singleton) {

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
      return new Structure(
          type,
          constructor,
          List.copyOf(fields),
          lombokDefaults(type),
          kotlinVariant(constructor),
          fields.isEmpty() ? singleton(type) : null);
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

  private static Map<String, Method> lombokDefaults(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .filter(method -> method.getName().startsWith("$default$") && method.trySetAccessible())
        .collect(Collectors.toMap(Method::getName, method -> method));
  }

  private static @Nullable Constructor<?> kotlinVariant(Constructor<?> canonical) {
    int count = canonical.getParameterCount();
    for (Constructor<?> other : canonical.getDeclaringClass().getDeclaredConstructors()) {
      Class<?>[] types = other.getParameterTypes();
      if (types.length == count + Math.ceilDiv(count, Integer.SIZE) + 1
          && types[types.length - 1].getSimpleName().equals("DefaultConstructorMarker")
          && Arrays.equals(Arrays.copyOf(types, count), canonical.getParameterTypes())) {
        other.setAccessible(true);
        return other;
      }
    }
    return null;
  }

  private static @Nullable Field singleton(Class<?> type) {
    return Stream.of(type.getFields())
        .filter(field -> field.getName().equals("INSTANCE") && field.getType() == type)
        .filter(field -> Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
        .findFirst()
        .orElse(null);
  }

  static @Nullable Object get(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Names a field in an error. A whole command, result or state has no field. */
  static String label(@Nullable Field field) {
    return field == null
        ? "the value"
        : field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  /** Returns the default value of a field's type. */
  static @Nullable Object absent(Field field) {
    Class<?> type = field.getType();
    if (type.isPrimitive()) {
      return Array.get(Array.newInstance(type, 1), 0);
    } else if (OptionalNumberShape.ALL.get(type) instanceof OptionalNumberShape optional) {
      return optional.empty();
    }
    return type == Optional.class ? Optional.empty() : null;
  }

  /**
   * Creates an instance. In a plain class, a field without a value keeps its initial value.
   *
   * @param isStrict whether such a field also gets the default that Lombok or Kotlin has moved out
   *     of the constructor, and a singleton keeps its identity
   */
  Object create(Map<Field, @Nullable Object> values, boolean isStrict) {
    boolean needsDefaults = isStrict && values.size() < fields.size();
    try {
      if (isStrict && singleton != null) {
        return singleton.get(null);
      } else if (type.isRecord()) {
        @Nullable Object[] arguments = new Object[fields.size()];
        for (int i = 0; i < arguments.length; i++) {
          Field field = fields.get(i);
          arguments[i] = values.containsKey(field) ? values.get(field) : absent(field);
        }
        return needsDefaults && kotlinConstructor != null
            ? kotlinConstructor.newInstance(withKotlinMasks(arguments, values))
            : constructor.newInstance(arguments);
      }
      Object instance = constructor.newInstance();
      for (Field field : fields) {
        if (values.containsKey(field)) {
          field.set(instance, values.get(field));
        } else if (needsDefaults
            && lombokDefaults.get("$default$" + field.getName()) instanceof Method initializer
            && isUnassigned(field, instance)) {
          field.set(instance, initializer.invoke(null));
        }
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

  private static boolean isUnassigned(Field field, Object owner) {
    return Objects.equals(get(field, owner), field.getType().isPrimitive() ? absent(field) : null);
  }

  /** Appends a bit for each parameter that is to get its default, and the null marker. */
  private @Nullable Object[] withKotlinMasks(
      @Nullable Object[] arguments, Map<Field, @Nullable Object> values) {
    int[] masks = new int[Math.ceilDiv(fields.size(), Integer.SIZE)];
    @Nullable Object[] all = Arrays.copyOf(arguments, fields.size() + masks.length + 1);
    for (int i = 0; i < fields.size(); i++) {
      masks[i / Integer.SIZE] |= values.containsKey(fields.get(i)) ? 0 : 1 << (i % Integer.SIZE);
      all[fields.size() + i / Integer.SIZE] = masks[i / Integer.SIZE];
    }
    return all;
  }
}
