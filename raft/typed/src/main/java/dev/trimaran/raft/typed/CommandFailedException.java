package dev.trimaran.raft.typed;

import org.jspecify.annotations.Nullable;

/**
 * Reports that {@link TypedMachine#apply} threw an exception. The command has not changed the
 * state, and the cluster continues to run. Every node logs the original exception.
 */
public final class CommandFailedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  CommandFailedException(String description, @Nullable Exception cause) {
    super("the command had no effect, because applying it failed with " + description, cause);
  }
}
