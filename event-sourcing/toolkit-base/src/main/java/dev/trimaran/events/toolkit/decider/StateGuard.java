package dev.trimaran.events.toolkit.decider;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a decider's functions do not change a state in place. All streams share the initial
 * state, and a retry or a snapshot uses the state from before a command's events.
 *
 * @hidden for the toolkit's own packages and the test kit
 */
public final class StateGuard {

  /**
   * The initial states that a decider has changed. Repeating a change, such as setting a flag,
   * changes nothing, so a retry would otherwise pass with the wrong initial state.
   */
  private static final List<WeakReference<Object>> CHANGED = new CopyOnWriteArrayList<>();

  private final @Nullable Object initial;
  private final @Nullable Object state;
  private final long initialFingerprint;
  private final long fingerprint;

  /** Records the content of a state, before it is passed to the decider with this initial state. */
  public StateGuard(@Nullable Object initial, @Nullable Object state) {
    this.initial = initial;
    this.state = state;
    this.initialFingerprint = Fingerprint.of(initial);
    this.fingerprint = Fingerprint.of(state);
  }

  /** Runs the decider's code, and then the {@link #check}, even if that code has thrown. */
  public <T extends @Nullable Object> T around(Supplier<T> code) {
    try {
      return code.get();
    } finally {
      check();
    }
  }

  /** Throws an {@link IllegalStateException} if the state has changed since it was recorded. */
  @SuppressWarnings("ReferenceEquality") // An equal state of another decider is intact.
  void check() {
    boolean isKnown =
        initial != null
            && !CHANGED.isEmpty()
            && CHANGED.stream().anyMatch(each -> each.get() == initial);
    if (state == null || (!isKnown && Fingerprint.of(state) == fingerprint)) {
      return;
    }
    if (!isKnown && Fingerprint.of(initial) != initialFingerprint) {
      CHANGED.removeIf(each -> each.get() == null);
      CHANGED.add(new WeakReference<>(initial));
    }
    throw new IllegalStateException(
        """
        decide or evolve has changed a state of type %s in place, but a state must be immutable \
        because streams and retries share it. Return a new state from evolve and copy its \
        collections, as in state.withBalance(...) or Kotlin's state.copy(...). If a field is only \
        a cache, make it transient\
        """
            .formatted(state.getClass().getName()));
  }
}
