package dev.trimaran.io.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Loops.Loop;
import dev.trimaran.base.port.Poller;
import dev.trimaran.io.Threads;
import dev.trimaran.testsupport.Await;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A thread that wakes a loop may poll it inline, instead of the loop's own thread. */
class InlineExecutorTest {

  private static final String OWN = "node-raft";
  private static final String CLIENTS = "clients";

  private final ThreadLoops loops = new ThreadLoops("node");
  private final List<Loop> started = new ArrayList<>();
  private final Queue<String> pollers = new ConcurrentLinkedQueue<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  /** Runs one round: an action, and then the work that the action deferred. */
  private static final class ClientThread extends Thread implements InlineExecutor {

    private final Queue<Runnable> defer = new ArrayDeque<>();

    ClientThread(Runnable round) {
      super(round, CLIENTS);
    }

    @Override
    public void run() {
      super.run();
      while (!defer.isEmpty()) {
        defer.remove().run();
      }
    }

    @Override
    public boolean defer(Runnable task) {
      return defer.add(task);
    }

    static void round(Runnable round) throws InterruptedException {
      var thread = new ClientThread(round);
      thread.start();
      thread.join();
    }
  }

  /** A short poller that records the threads that poll it. */
  private final class Noting implements Poller {

    private final LongUnaryOperator answer;

    Noting(LongUnaryOperator answer) {
      this.answer = answer;
    }

    @Override
    public long poll(long nowNanos) {
      pollers.add(Thread.currentThread().getName());
      return answer.applyAsLong(nowNanos);
    }

    @Override
    public boolean isShort() {
      return true;
    }
  }

  private Loop start(Poller poller) {
    Loop loop = loops.start("raft", poller, failures::add);
    started.add(loop);
    return loop;
  }

  /** Starts a loop and waits until its thread has polled once and is parked. */
  private Loop startAndPark(LongUnaryOperator answer) {
    Loop loop = start(new Noting(answer));
    Await.until("the loop is parked", () -> pollers.size() == 1 && Threads.isParked(OWN));
    return loop;
  }

  @AfterEach
  void stop() {
    started.forEach(Loop::stop);
  }

  @Test
  void theWakingThreadPollsTheLoopInline() throws InterruptedException {
    Loop loop = startAndPark(_ -> Poller.IDLE);
    ClientThread.round(loop::wake);
    ClientThread.round(loop::wake);
    assertThat(pollers).containsExactly(OWN, CLIENTS, CLIENTS);
  }

  @Test
  void longWorkIsLeftToTheLoopsOwnThread() throws InterruptedException {
    Loop loop =
        start(now -> {
          pollers.add(Thread.currentThread().getName());
          return Poller.IDLE;
        });
    Await.until("the loop is parked", () -> pollers.size() == 1 && Threads.isParked(OWN));
    ClientThread.round(loop::wake);
    Await.until("the next poll", () -> pollers.size() == 2);
    assertThat(pollers).containsExactly(OWN, OWN);
  }

  @Test
  void aWakeDuringAnInlinePollIsHandledByTheLoopsOwnThread() throws InterruptedException {
    var wokenByAnother = new AtomicInteger();
    Loop[] loop = new Loop[1];
    loop[0] =
        startAndPark(_ -> {
          if (Thread.currentThread().getName().equals(CLIENTS)
              && wokenByAnother.getAndIncrement() == 0) {
            wakeFromAnother(loop[0]);
          }
          return Poller.IDLE;
        });
    ClientThread.round(loop[0]::wake);
    Await.until("the next poll", () -> pollers.size() == 3);
    assertThat(pollers).containsExactly(OWN, CLIENTS, OWN);
  }

  private static void wakeFromAnother(Loop loop) {
    Thread other = Thread.ofPlatform().start(loop::wake);
    try {
      other.join();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void theLoopsOwnThreadRunsThePollThatAnInlinePollScheduled() throws InterruptedException {
    Loop loop =
        startAndPark(now ->
            Thread.currentThread().getName().equals(CLIENTS) ? now + 20_000_000 : Poller.IDLE);
    ClientThread.round(loop::wake);
    Await.until("the next poll", () -> pollers.size() == 3);
    assertThat(pollers).containsExactly(OWN, CLIENTS, OWN);
  }

  @Test
  void anInlinePollThatThrowsStopsTheLoop() throws InterruptedException {
    IllegalStateException cause = new IllegalStateException("on purpose");
    Loop loop =
        startAndPark(_ -> {
          if (Thread.currentThread().getName().equals(CLIENTS)) {
            throw cause;
          }
          return Poller.IDLE;
        });
    ClientThread.round(loop::wake);
    assertThat(failures).containsExactly(cause);
    ClientThread.round(loop::wake);
    loop.stop();
    assertThat(pollers).containsExactly(OWN, CLIENTS);
  }

  @Test
  void aLoopMayStopItselfInAnInlinePoll() throws InterruptedException {
    Loop[] loop = new Loop[1];
    loop[0] =
        startAndPark(_ -> {
          if (Thread.currentThread().getName().equals(CLIENTS)) {
            loop[0].stop();
          }
          return Poller.IDLE;
        });
    ClientThread.round(loop[0]::wake);
    ClientThread.round(loop[0]::wake);
    assertThat(pollers).containsExactly(OWN, CLIENTS);
    assertThat(failures).isEmpty();
  }

  @Test
  void aStopWaitsForAnInlinePoll() throws InterruptedException {
    var begun = new CountDownLatch(1);
    var ended = new AtomicInteger();
    Loop loop =
        startAndPark(_ -> {
          if (Thread.currentThread().getName().equals(CLIENTS)) {
            begun.countDown();
            Await.until("the loop's thread exits", () -> isJoined(OWN));
            ended.incrementAndGet();
          }
          return Poller.IDLE;
        });
    var client = new ClientThread(loop::wake);
    client.start();
    begun.await();
    loop.stop();
    assertThat(ended).hasValue(1);
    client.join();
  }

  private static boolean isJoined(String name) {
    return Thread.getAllStackTraces().keySet().stream()
        .noneMatch(thread -> thread.getName().equals(name));
  }

  @Test
  void noWakeIsLostAndNoPollsOverlapHoweverManyThreadsPollInline() throws InterruptedException {
    var brought = new AtomicLong();
    var inside = new AtomicInteger();
    var overlaps = new AtomicInteger();
    var seen = new AtomicLong();
    Loop loop =
        startAndPark(_ -> {
          overlaps.addAndGet(inside.getAndIncrement());
          seen.set(brought.get());
          inside.decrementAndGet();
          return Poller.IDLE;
        });
    List<ClientThread> clients = new ArrayList<>();
    int rounds = 20_000;
    for (int i = 0; i < 3; i++) {
      clients.add(new ClientThread(() -> rounds(rounds, brought, loop)));
    }
    clients.forEach(Thread::start);
    for (ClientThread client : clients) {
      client.join();
    }
    Await.asserted(() -> assertThat(seen).hasValue(3L * rounds));
    assertThat(overlaps).hasValue(0);
  }

  private static void rounds(int count, AtomicLong brought, Loop loop) {
    var self = (ClientThread) Thread.currentThread();
    for (int i = 0; i < count; i++) {
      brought.incrementAndGet();
      loop.wake();
      if (i % 4 > 0) {
        Runnable task = self.defer.poll();
        if (task != null) {
          task.run();
        }
      }
    }
  }
}
