package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Completion;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Combines the results of several disk operations and passes them to one {@link Completion}
 * callback. The callback is called after the last operation, with the first failure, if any. The
 * operations must be on the same I/O queue, so that they complete in order.
 */
final class CombinedCompletion {

  private final Completion completion;
  private @Nullable IOException firstFailure;

  CombinedCompletion(Completion completion) {
    this.completion = completion;
  }

  void onPart(@Nullable IOException failure) {
    if (firstFailure == null) {
      firstFailure = failure;
    }
  }

  void onLastPart(@Nullable IOException failure) {
    onPart(failure);
    completion.done(firstFailure);
  }
}
