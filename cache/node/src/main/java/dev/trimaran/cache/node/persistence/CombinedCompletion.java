package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Completion;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Combines several disk operations into one completion, which reports the first failure. The
 * operations must be on the same {@link Disk.IoQueue I/O queue}, so that they complete in order.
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
