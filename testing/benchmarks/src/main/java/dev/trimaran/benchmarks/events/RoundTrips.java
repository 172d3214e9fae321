package dev.trimaran.benchmarks.events;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Counts the requests of a data source or an event log, and delays them as a network would. */
final class RoundTrips {

  /** The requests besides the methods of a statement that start with "execute". */
  private static final Set<String> REQUESTS =
      Set.of(
          "commit",
          "rollback",
          "setSavepoint",
          "releaseSavepoint",
          "isValid",
          "append",
          "read",
          "awaitBeyond");

  private final LongAdder count = new LongAdder();
  private volatile long halfDelayNanos;

  long count() {
    return count.sum();
  }

  void setDelay(Duration delay) {
    halfDelayNanos = delay.toNanos() / 2;
  }

  <T> T wrap(Object target, Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            RoundTrips.class.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> invoke(target, method, arguments)));
  }

  private @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    boolean isRequest =
        method.getName().startsWith("execute") || REQUESTS.contains(method.getName());
    if (isRequest) {
      count.increment();
      LockSupport.parkNanos(halfDelayNanos);
    }
    try {
      Object result = method.invoke(target, arguments);
      Class<?> type = method.getReturnType();
      return type == Connection.class || Statement.class.isAssignableFrom(type)
          ? wrap(result, type)
          : result;
    } catch (InvocationTargetException e) {
      throw e.getCause();
    } finally {
      if (isRequest) {
        LockSupport.parkNanos(halfDelayNanos);
      }
    }
  }
}
