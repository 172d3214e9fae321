package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Type;

/**
 * The transient fields of a class. They may hold secrets, so no value or key takes them to a
 * cluster. A value is cached only if its copy recomputes those fields.
 */
final class TransientFields {
  /** These libraries keep the elements of their collections in transient fields. */
  private static final List<String> COLLECTION_LIBRARIES =
      List.of(
          "com.google.common.",
          "org.apache.commons.collections",
          "org.eclipse.collections.",
          "it.unimi.dsi.fastutil.");

  private static final PerClass<TransientFields> ALL = new PerClass<>(TransientFields::new);

  /** Whether the class can fill such a field in a copy, where a getter would then expose it. */
  final boolean mayBeRefilled;

  private final List<Field> fields;
  private final Map<Field, Method> lazyGetters = new HashMap<>();

  static TransientFields of(Class<?> type) {
    return ALL.get(type);
  }

  static boolean isWithheld(Field field) {
    return Hooks.isTransient(field)
        && COLLECTION_LIBRARIES.stream().noneMatch(field.getDeclaringClass().getName()::startsWith);
  }

  private TransientFields(Class<?> type) {
    fields =
        ClassFields.of(type).all().stream()
            .filter(field -> isWithheld(field) && !HashUse.of(type).lazy.contains(field))
            .toList();
    boolean isFilledOnDemand = false;
    for (Field field : fields) {
      var code = new ClassCode(type);
      List<Method> getters = gettersThatFill(field, type, code);
      isFilledOnDemand |= !getters.isEmpty();
      if (!getters.isEmpty() && isFilledByEveryReader(field, code)) {
        lazyGetters.put(field, getters.getFirst());
      }
    }
    mayBeRefilled = isFilledOnDemand || (!fields.isEmpty() && Hooks.of(type).exist());
  }

  /** Returns the methods without parameters that fill a field, the most direct one first. */
  private static List<Method> gettersThatFill(Field field, Class<?> type, ClassCode code) {
    return ClassCode.hierarchy(type).stream()
        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .filter(method -> method.getParameterCount() == 0 && method.getReturnType() != void.class)
        .filter(method -> {
          ClassCode.Effects effects = effectsOf(method, code);
          return effects.reads.contains(field.getName()) && effects.fills.contains(field.getName());
        })
        .sorted(
            Comparator.comparingInt((Method each) -> effectsOf(each, code).calls.size())
                .thenComparing(Method::getName))
        .toList();
  }

  private static ClassCode.Effects effectsOf(Method method, ClassCode code) {
    return code.effectsOf(method.getName() + Type.getMethodDescriptor(method));
  }

  /** Any other reader would find the field empty after a hit. */
  private static boolean isFilledByEveryReader(Field field, ClassCode code) {
    return Modifier.isPrivate(field.getModifiers())
        && code.methods.entrySet().stream()
            .filter(method -> method.getValue().reads.contains(field.getName()))
            .allMatch(method -> code.effectsOf(method.getKey()).fills.contains(field.getName()));
  }

  /** Lets a copy compute its lazy fields, and throws if it still lacks a value of the original. */
  void refill(Object original, Object copy) {
    for (Field field : fields) {
      Object value = ClassFields.get(field, original);
      boolean isMissing = !isEmpty(field, original) && isEmpty(field, copy);
      // The getter of a resource would open another one.
      if (isMissing
          && (value instanceof AutoCloseable
              || !isRepeatable(lazyGetters.get(field), copy)
              || isEmpty(field, copy))) {
        throw UncacheableException.containing(
            original.getClass(),
            "but a hit would lack %s.%s, because a transient field is not sent to the cluster"
                .formatted(field.getDeclaringClass().getSimpleName(), field.getName()));
      }
    }
  }

  /** The second call distinguishes a lazy getter from a counter. */
  private static boolean isRepeatable(@Nullable Method getter, Object copy) {
    try {
      return getter != null
          && getter.trySetAccessible()
          && Objects.deepEquals(getter.invoke(copy), getter.invoke(copy));
    } catch (ReflectiveOperationException e) {
      return false;
    }
  }

  /** Returns whether a field is null, 0, false or a collection without elements. */
  static boolean isEmpty(Field field, Object owner) {
    Object value = ClassFields.get(field, owner);
    if (value != null && Tables.isContainer(value.getClass())) {
      return !LazyAssociations.isUnloaded(value) && Tables.sizeOf(value) == 0;
    }
    return Objects.equals(ObjectForm.emptyValue(field), value);
  }

  /** An empty collection of the JDK reveals nothing, and its owner relies on its existence. */
  static boolean holdsData(Field field, Object owner) {
    Object value = ClassFields.get(field, owner);
    return value != null && !(ClassFields.isJdk(value.getClass()) && isEmpty(field, owner));
  }
}
