package dev.trimaran.events.node.model;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Gives services access to the threads on which the gRPC server invokes them. */
@FunctionalInterface
public interface CallThreads {

  /**
   * The implementation for servers that run each call on its own thread, where the call may block.
   */
  CallThreads ANY = () -> null;

  /**
   * Returns an executor that runs tasks on the calling thread, or null if that thread does not
   * accept tasks. The tasks run after the thread has delivered all pending gRPC messages. They must
   * not block.
   */
  @Nullable Executor current();
}
