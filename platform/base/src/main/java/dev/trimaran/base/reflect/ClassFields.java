package dev.trimaran.base.reflect;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instance fields of a class and its superclasses, except for the JDK's classes.
 *
 * @param all the fields, starting with those of the highest superclass
 * @param isAccessible false if a module does not open one of the fields
 * @param jdkBase the class itself or its nearest superclass that belongs to the JDK
 */
public record ClassFields(List<Field> all, boolean isAccessible, Class<?> jdkBase) {
  private static final ClassValue<ClassFields> CACHE =
      new ClassValue<>() {
        @Override
        protected ClassFields computeValue(Class<?> type) {
          return inspect(type);
        }
      };

  public static ClassFields of(Class<?> type) {
    // A value that is attached to a class of the JDK would keep this class loader reachable.
    return isJdk(type) ? new ClassFields(List.of(), true, type) : CACHE.get(type);
  }

  private static ClassFields inspect(Class<?> type) {
    ClassFields inherited = of(Objects.requireNonNullElse(type.getSuperclass(), Object.class));
    List<Field> fields = new ArrayList<>(inherited.all);
    boolean isAccessible = inherited.isAccessible;
    for (Field field : type.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        isAccessible &= field.trySetAccessible();
        fields.add(field);
      }
    }
    if (type.isRecord()) {
      List<String> order =
          Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
      fields.sort(Comparator.comparingInt(field -> order.indexOf(field.getName())));
    }
    return new ClassFields(List.copyOf(fields), isAccessible, inherited.jdkBase);
  }

  public static boolean isJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  /** Returns the wrapper class of a primitive type, or else the class itself. */
  public static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  public static boolean overridesEquals(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " has no equals method", e);
    }
  }

  /** Reads all fields of an object. */
  public @Nullable Object[] valuesOf(Object owner) {
    @Nullable Object[] values = new Object[all.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = get(all.get(i), owner);
    }
    return values;
  }

  /** Reads an accessible field. The owner of a static field is null. */
  public static @Nullable Object get(Field field, @Nullable Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException(
          "cannot read %s; add 'opens %s' to its module"
              .formatted(field, field.getDeclaringClass().getPackageName()),
          e);
    }
  }

  /**
   * Returns the classes that a type mentions, including those of its fields and sealed subtypes.
   */
  public static Set<Class<?>> reachableFrom(Type root) {
    Set<Type> seen = new HashSet<>();
    Set<Class<?>> classes = new LinkedHashSet<>();
    Deque<Type> pending = new ArrayDeque<>(List.of(root));
    while (!pending.isEmpty()) {
      Type type = pending.remove();
      try {
        if (seen.add(type)) {
          pending.addAll(mentionedBy(type));
          if (type instanceof Class<?> found) {
            classes.add(found);
          }
        }
      } catch (TypeNotPresentException | NoClassDefFoundError _) {
        // A library's class can mention an optional dependency that the application does not have.
      }
    }
    return classes;
  }

  private static List<Type> mentionedBy(Type type) {
    List<Type> parts = new ArrayList<>();
    switch (type) {
      case ParameterizedType generic -> {
        parts.add(generic.getRawType());
        parts.addAll(List.of(generic.getActualTypeArguments()));
      }
      case GenericArrayType array -> parts.add(array.getGenericComponentType());
      case WildcardType wildcard -> parts.addAll(List.of(wildcard.getUpperBounds()));
      case TypeVariable<?> variable -> parts.addAll(List.of(variable.getBounds()));
      case Class<?> array when array.isArray() -> parts.add(array.getComponentType());
      case Class<?> own when !isJdk(own) && !own.isEnum() -> {
        of(own).all.forEach(field -> parts.add(field.getGenericType()));
        Stream.ofNullable(own.getGenericSuperclass()).forEach(parts::add);
        if (own.isSealed()) {
          parts.addAll(List.of(own.getPermittedSubclasses()));
        }
      }
      default -> {}
    }
    return parts;
  }
}
