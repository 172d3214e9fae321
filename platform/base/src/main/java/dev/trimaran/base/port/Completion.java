package dev.trimaran.base.port;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A callback that receives the result of an asynchronous operation exactly once. The callback runs
 * on an I/O thread, so it should only enqueue the result and return.
 */
@FunctionalInterface
public interface Completion {

  /**
   * Reports that the operation has finished.
   *
   * @param failure the error, or null if the operation succeeded
   */
  void done(@Nullable IOException failure);
}
