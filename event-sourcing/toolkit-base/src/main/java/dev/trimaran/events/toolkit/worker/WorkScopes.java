package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.status.WorkScope;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The scopes of all listeners for one piece of work. No listener can affect that work. */
public final class WorkScopes {
  private static final System.Logger LOG = System.getLogger(WorkScopes.class.getName());

  private final List<WorkScope> scopes = new ArrayList<>();
  private @Nullable Throwable failure;

  /** Begins a scope for each listener. */
  public <L> WorkScopes(List<L> listeners, Function<L, WorkScope> begin) {
    listeners.forEach(listener -> guard(() -> scopes.add(begin.apply(listener))));
  }

  /** Records why the work has failed. */
  public void failed(Throwable cause) {
    failure = cause;
  }

  /** Ends the scopes, in the reverse order. */
  public void close() {
    scopes.reversed().forEach(scope -> guard(() -> scope.end(failure)));
  }

  private static void guard(Runnable call) {
    try {
      call.run();
    } catch (RuntimeException | Error e) {
      LOG.log(Level.WARNING, "a listener of a worker threw an exception", e);
    }
  }
}
