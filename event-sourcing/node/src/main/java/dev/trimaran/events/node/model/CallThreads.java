package dev.trimaran.events.node.model;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The threads that deliver calls. */
@FunctionalInterface
public interface CallThreads {

  /** The implementation for calls that are delivered on their own threads, which may block. */
  CallThreads ANY = () -> null;

  /**
   * Returns an executor that runs tasks on the calling thread after it has delivered all pending
   * messages, or null if the thread does not accept tasks. The tasks must not block.
   */
  @Nullable Executor current();
}
