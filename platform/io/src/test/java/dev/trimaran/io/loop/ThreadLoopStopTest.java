package dev.trimaran.io.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Loops.Loop;
import dev.trimaran.base.port.Poller;
import dev.trimaran.testsupport.Await;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ThreadLoopStopTest {

  private static final int ROUNDS = 1_500;

  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  /** The race lasts a few instructions, so the test needs many rounds and two cores to hit it. */
  @Test
  @Tag("slow")
  void aStopThatRacesWithTheStartOfAPollReturns() throws Exception {
    var rounds =
        new FutureTask<Void>(
            () -> {
              for (int round = 0; round < ROUNDS; round++) {
                stopBusyLoop();
              }
            },
            null);
    Thread.ofPlatform().daemon().start(rounds); // A stop cannot be interrupted.
    rounds.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    assertThat(failures).isEmpty();
  }

  /** The loop polls without a pause, and has no more work once the stop is about to begin. */
  private void stopBusyLoop() {
    var polls = new AtomicInteger();
    var lastPoll = new AtomicInteger(Integer.MAX_VALUE);
    Poller poller = now -> polls.incrementAndGet() < lastPoll.get() ? now : Poller.IDLE;
    Loop loop = new ThreadLoops("test").start("busy", poller, failures::add);
    while (polls.get() == 0) {
      Thread.yield();
    }
    lastPoll.set(0);
    loop.stop();
  }
}
