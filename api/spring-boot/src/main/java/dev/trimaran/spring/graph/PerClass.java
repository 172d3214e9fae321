package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The result of analyzing each class once. The result does not keep a class loader reachable. */
final class PerClass<T> {
  private final ClassValue<T> results;

  /** A value that is attached to a class of the JDK would keep this class loader reachable. */
  private final Map<Class<?>, T> jdkResults = new ConcurrentHashMap<>();

  private final Function<Class<?>, T> analysis;

  PerClass(Function<Class<?>, T> analysis) {
    this.analysis = analysis;
    results =
        new ClassValue<>() {
          @Override
          protected T computeValue(Class<?> type) {
            return analysis.apply(type);
          }
        };
  }

  T get(Class<?> type) {
    return ClassFields.isJdk(type) ? jdkResults.computeIfAbsent(type, analysis) : results.get(type);
  }
}
