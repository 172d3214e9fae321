package dev.trimaran.json;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes the output of Kotlin's compiler by name, because Kotlin is not a dependency. */
public final class KotlinClasses {
  private static final ClassValue<Boolean> OCCUR =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return search(type);
        }
      };

  private static final Pattern MUTABLE_TYPE =
      Pattern.compile(
          "kotlin\\.collections\\.(Mutable|Array)|java\\.util\\.\\w*(List|Set|Map|Deque|Queue)");

  private KotlinClasses() {}

  /** Returns whether a type or one of its parts is a Kotlin class other than an enum. */
  static boolean occurIn(Type type) {
    return type instanceof Class<?> plain ? OCCUR.get(plain) : search(type);
  }

  private static boolean search(Type type) {
    return ClassFields.reachableFrom(type).stream()
        .anyMatch(each -> !each.isEnum() && isKotlin(each));
  }

  static boolean isKotlin(Class<?> type) {
    return hasAnnotation(type, "kotlin.Metadata");
  }

  /** Returns the name of the only property of a value class, or null for any other class. */
  public static @Nullable String wrappedProperty(Class<?> type) {
    return hasAnnotation(type, "kotlin.jvm.JvmInline")
        ? ClassFields.of(type).all().getFirst().getName()
        : null;
  }

  /**
   * Returns whether a property's type mentions only read-only collections. It needs kotlin-reflect.
   */
  static boolean isReadOnly(@Nullable Field field) {
    if (field == null || !isKotlin(field.getDeclaringClass())) {
      return false;
    }
    try {
      Object property =
          Class.forName("kotlin.reflect.jvm.ReflectJvmMapping")
              .getMethod("getKotlinProperty", Field.class)
              .invoke(null, field);
      return property != null
          && !MUTABLE_TYPE
              .matcher(
                  Class.forName("kotlin.reflect.KCallable")
                      .getMethod("getReturnType")
                      .invoke(property)
                      .toString())
              .find();
    } catch (ReflectiveOperationException e) {
      return false;
    }
  }

  /** Calls a method of a {@code kotlin.Lazy}. */
  static @Nullable Object callLazy(Field field, Object owner, String method) {
    try {
      return field.getType().getMethod(method).invoke(ClassFields.get(field, owner));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("a lazy property failed: " + e.getCause(), e);
    }
  }

  private static boolean hasAnnotation(Class<?> type, String name) {
    return Stream.of(type.getDeclaredAnnotations())
        .anyMatch(each -> each.annotationType().getName().equals(name));
  }

  /** Returns whether a field holds a property that is declared {@code by lazy}. */
  static boolean isLazy(Field field) {
    return field.getName().endsWith("$delegate") && field.getType().getName().equals("kotlin.Lazy");
  }

  /** A data class compares only the properties of its constructor, which cannot be lazy. */
  public static boolean isLazyInDataClass(Field field) {
    return isLazy(field)
        && Stream.of(field.getDeclaringClass().getDeclaredMethods())
            .anyMatch(method -> method.getName().startsWith("component1"));
  }
}
