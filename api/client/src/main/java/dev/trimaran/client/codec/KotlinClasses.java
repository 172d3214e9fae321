package dev.trimaran.client.codec;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes the output of Kotlin's compiler by name, because Kotlin is not a dependency. */
final class KotlinClasses {
  private static final ClassValue<Boolean> OCCUR =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return search(type);
        }
      };

  private KotlinClasses() {}

  /** Returns whether a type or one of its parts is a Kotlin class other than an enum. */
  static boolean occurIn(Type type) {
    return type instanceof Class<?> plain ? OCCUR.get(plain) : search(type);
  }

  private static boolean search(Type type) {
    return ClassFields.reachableFrom(type).stream()
        .anyMatch(each -> !each.isEnum() && hasAnnotation(each, "kotlin.Metadata"));
  }

  /** Returns the name of the only property of a value class, or null for any other class. */
  static @Nullable String wrappedProperty(Class<?> type) {
    return hasAnnotation(type, "kotlin.jvm.JvmInline")
        ? ClassFields.of(type).all().getFirst().getName()
        : null;
  }

  static boolean hasLazyParts(Type type) {
    return ClassFields.reachableFrom(type).stream()
        .flatMap(each -> ClassFields.of(each).all().stream())
        .anyMatch(KotlinClasses::isLazy);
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
  static boolean isLazyInDataClass(Field field) {
    return isLazy(field)
        && Stream.of(field.getDeclaringClass().getDeclaredMethods())
            .anyMatch(method -> method.getName().startsWith("component1"));
  }
}
