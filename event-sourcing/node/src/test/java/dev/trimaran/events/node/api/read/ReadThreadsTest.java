package dev.trimaran.events.node.api.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Clock;
import dev.trimaran.testsupport.Await;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests which thread serves a read. The test's thread acts as the event loop. */
class ReadThreadsTest {

  private static final Context.Key<String> NAME = Context.key("name");

  private long now = 5;
  private final Queue<Runnable> afterwards = new ArrayDeque<>();
  private final ReadThreads threads =
      new ReadThreads(
          () -> afterwards::add,
          new Clock() {
            @Override
            public long nanoTime() {
              return now;
            }

            @Override
            public long currentTimeMillis() {
              return 0;
            }
          });

  /** Records which thread served it, and in which context. */
  private final class RecordingRead implements ReadThreads.ReadTask {

    private final boolean little;
    private final Duration takes;
    private final CompletableFuture<Thread> served = new CompletableFuture<>();
    private final CompletableFuture<String> context = new CompletableFuture<>();

    RecordingRead(boolean little, Duration takes) {
      this.little = little;
      this.takes = takes;
    }

    @Override
    public boolean tryInline() {
      now += takes.toNanos();
      if (little) {
        run();
      }
      return little;
    }

    @Override
    public void run() {
      context.complete(NAME.get());
      served.complete(Thread.currentThread());
    }

    boolean servedHere() {
      return served.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join()
          == Thread.currentThread();
    }
  }

  private RecordingRead read(boolean little, Duration takes) {
    RecordingRead read = new RecordingRead(little, takes);
    Context.current().withValue(NAME, "call").run(() -> threads.serve(read));
    return read;
  }

  private void passEnds() {
    while (!afterwards.isEmpty()) {
      afterwards.remove().run();
    }
  }

  @Test
  void aSingleSmallReadRunsOnTheEventLoop() {
    for (int i = 0; i < 3; i++) {
      RecordingRead read = read(true, Duration.ZERO);
      assertThat(read.served).isNotDone();
      passEnds();
      assertThat(read.servedHere()).isTrue();
      assertThat(read.context).isCompletedWithValue("call");
    }
  }

  @Test
  void concurrentReadsDoNotBlockEachOther() {
    RecordingRead first = read(true, Duration.ZERO);
    Blocked second = new Blocked();
    threads.serve(second);
    passEnds();
    assertThat(first.servedHere()).isFalse();
    assertThat(first.context.join()).isEqualTo("call");
    second.released.complete(null);
  }

  /** A read that blocks until it is released. */
  private static final class Blocked implements ReadThreads.ReadTask {
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @Override
    public boolean tryInline() {
      return false;
    }

    @Override
    public void run() {
      released.join();
    }
  }

  @Test
  void aLargeReadRunsOffTheEventLoop() {
    RecordingRead read = read(false, Duration.ZERO);
    passEnds();
    assertThat(read.servedHere()).isFalse();
    assertThat(read.context.join()).isEqualTo("call");
  }

  @Test
  void oneSlowReadDoesNotDisableInlineReads() {
    for (int i = 0; i < 2; i++) {
      RecordingRead paused = read(true, Duration.ofMillis(90));
      passEnds();
      assertThat(paused.servedHere()).isTrue();
    }
  }

  @Test
  void aSlowDiskMovesReadsOffTheEventLoop() {
    readSlowly();
    RecordingRead next = read(true, Duration.ZERO);
    assertThat(next.servedHere()).isFalse();
  }

  @Test
  void inlineReadsResumeASecondAfterTheDiskWasSlow() {
    readSlowly();
    now += Duration.ofSeconds(1).toNanos();
    RecordingRead later = read(true, Duration.ZERO);
    passEnds();
    assertThat(later.servedHere()).isTrue();
  }

  private void readSlowly() {
    for (int i = 0; i < 3; i++) {
      RecordingRead slow = read(true, Duration.ofMillis(9));
      passEnds();
      assertThat(slow.servedHere()).isTrue();
    }
  }
}
