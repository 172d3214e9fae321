package dev.trimaran.client.queue;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * State that the threads which use one key share, and that exists only while they do. It is
 * thread-safe.
 */
public final class PerKey<S> {
  private record Shared<S>(S state, int users) {}

  private final Map<Object, Shared<S>> inUse = new ConcurrentHashMap<>();
  private final Supplier<S> initial;

  public PerKey(Supplier<S> initial) {
    this.initial = initial;
  }

  /** Returns the state of a key. The caller must {@link #leave} afterward. */
  public S enter(Object key) {
    return inUse.compute(
            key,
            (_, last) ->
                last == null
                    ? new Shared<>(initial.get(), 1)
                    : new Shared<>(last.state, last.users + 1))
        .state;
  }

  public void leave(Object key) {
    inUse.computeIfPresent(
        key, (_, last) -> last.users == 1 ? null : new Shared<>(last.state, last.users - 1));
  }

  boolean isInUse(Object key) {
    return inUse.containsKey(key);
  }
}
