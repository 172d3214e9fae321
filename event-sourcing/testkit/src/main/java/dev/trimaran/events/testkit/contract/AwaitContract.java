package dev.trimaran.events.testkit.contract;

import static dev.trimaran.events.testkit.contract.Samples.all;
import static dev.trimaran.events.testkit.contract.Samples.any;
import static dev.trimaran.events.testkit.contract.Samples.event;
import static dev.trimaran.events.testkit.contract.Samples.fresh;
import static dev.trimaran.events.testkit.contract.Samples.lastPosition;
import static dev.trimaran.events.testkit.contract.Samples.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests waiting for new events. */
interface AwaitContract extends LogUnderTest {

  @Test
  @DisplayName("awaitBeyond returns immediately if a later event exists")
  default void whatIsThereIsNotWaitedFor() throws Exception {
    long position = written(log(), all(any(fresh("order"), event("Happened")))).position();
    assertThat(log().awaitBeyond(position - 1, Duration.ZERO)).isTrue();
    assertThat(log().awaitBeyond(-1, Duration.ZERO)).isTrue();
  }

  @Test
  @DisplayName("awaitBeyond returns false after its timeout")
  default void theTimeToWaitEnds() throws Exception {
    long last = lastPosition(log());
    assertThat(log().awaitBeyond(last, Duration.ZERO)).isFalse();
    assertThat(log().awaitBeyond(last, Duration.ofMillis(50))).isFalse();
  }

  @Test
  @DisplayName("An append wakes a waiting reader, which can read the new event")
  default void whoWaitsIsToldAndCanReadWhatCame() throws Exception {
    long last = lastPosition(log());
    var started = new CompletableFuture<Void>();
    var waiting =
        new FutureTask<>(() -> {
          started.complete(null);
          return log().awaitBeyond(last, Duration.ofSeconds(30))
              ? log().read(Read.matching(EventQuery.ALL).from(last + 1)).events().size()
              : 0;
        });
    Thread.ofVirtual().start(waiting);
    started.join();
    written(log(), all(any(fresh("order"), event("Happened"))));
    assertThat(waiting.get(30, TimeUnit.SECONDS)).isEqualTo(1);
  }

  @Test
  @DisplayName("awaitBeyond can be interrupted")
  default void whoWaitsCanBeInterrupted() {
    long last = lastPosition(log());
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> log().awaitBeyond(last, Duration.ofSeconds(30)))
        .isInstanceOf(InterruptedException.class);
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }
}
