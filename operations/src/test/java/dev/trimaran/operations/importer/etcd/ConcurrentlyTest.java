package dev.trimaran.operations.importer.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConcurrentlyTest {

  @Test
  void aFailureInterruptsAndAwaitsTheOtherActionsAndStartsNoMore() {
    var failure = new OutOfSyncException("failed");
    var started = new CountDownLatch(Concurrently.MAX_REQUESTS);
    var interrupted = new AtomicInteger();
    Consumer<Integer> action =
        item -> {
          started.countDown();
          try {
            var awaited = item == 0 ? started : new CountDownLatch(1);
            awaited.await();
            throw failure;
          } catch (InterruptedException e) {
            interrupted.incrementAndGet();
          }
        };
    assertThatThrownBy(() -> Concurrently.forEach(IntStream.range(0, 99).boxed().toList(), action))
        .isSameAs(failure);
    assertThat(interrupted).hasValue(Concurrently.MAX_REQUESTS - 1);
  }
}
