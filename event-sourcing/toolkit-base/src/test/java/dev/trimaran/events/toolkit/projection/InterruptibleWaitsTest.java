package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class InterruptibleWaitsTest {

  @Test
  void closingInterruptsAllWaitingThreads() throws Exception {
    var waits = new InterruptibleWaits();
    var interrupted = new AtomicInteger();
    List<Thread> waiting = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Thread thread =
          Thread.ofPlatform()
              .daemon()
              .start(() -> {
                try {
                  waits.sleep(Duration.ofHours(1));
                } catch (InterruptedException e) {
                  interrupted.incrementAndGet();
                }
              });
      Await.until("the thread waits", () -> thread.getState() == Thread.State.TIMED_WAITING);
      waiting.add(thread);
    }

    waits.close();

    for (Thread thread : waiting) {
      thread.join();
    }
    assertThat(interrupted).hasValue(3);
  }
}
