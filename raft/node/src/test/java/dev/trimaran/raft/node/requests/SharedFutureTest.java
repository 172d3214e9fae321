package dev.trimaran.raft.node.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class SharedFutureTest {
  private final CompletableFuture<String> source = new CompletableFuture<>();
  private final SharedFuture<String> shared = new SharedFuture<>(source);

  @Test
  void pollingRetainsNothing() {
    for (int i = 0; i < 1000; i++) {
      assertThat(shared.get().isDone()).isFalse();
    }
    assertThat(source.getNumberOfDependents() + shared.get().getNumberOfDependents()).isOne();
  }

  @Test
  void aCallerCannotCompleteTheFutureOfAnother() {
    CompletableFuture<String> other = shared.get();
    shared.get().cancel(true);
    shared.get().complete("early");
    shared.get().completeExceptionally(new IOException());
    assertThat(shared.get().completeAsync(() -> "own").join()).isEqualTo("own");
    assertThat(shared.get().completeOnTimeout("own", 0, TimeUnit.SECONDS).join()).isEqualTo("own");
    assertThatThrownBy(shared.get().orTimeout(0, TimeUnit.SECONDS)::join)
        .hasCauseInstanceOf(TimeoutException.class);

    source.complete("stopped");
    assertThat(other).isCompletedWithValue("stopped");
  }

  @Test
  void reportsAFailureToEarlierAndLaterCallers() {
    CompletableFuture<String> earlier = shared.get();
    var failure = new IOException();
    source.completeExceptionally(failure);
    assertThat(earlier.exceptionNow()).isSameAs(failure);
    assertThat(shared.get().exceptionNow()).isSameAs(failure);
  }
}
