package dev.trimaran.cache.node.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Clock;
import dev.trimaran.cache.node.listener.Transport;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BackgroundWorkTest {

  private static final long STEP_NANOS = 10_000;

  private final class ManualClock implements Clock {
    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public long currentTimeMillis() {
      return nanos / 1_000_000;
    }
  }

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final List<Runnable> dueSlices = new ArrayList<>();
  private final BackgroundWork work =
      new BackgroundWork(
          channel.eventLoop(), new ManualClock(), dueSlices::add, () -> this.requests);
  private final List<String> steps = new ArrayList<>();
  private long nanos;
  private long requests;

  private void endlessStep(String name) {
    nanos += STEP_NANOS;
    steps.add(name);
    work.execute(() -> endlessStep(name));
  }

  /** Lets clients use the loop, and returns the duration of the slice that follows. */
  private long sliceAfter(long clientNanos) {
    nanos += clientNanos;
    channel.runPendingTasks();
    long startNanos = nanos;
    assertThat(dueSlices).hasSize(1);
    dueSlices.removeFirst().run();
    return nanos - startNanos;
  }

  @ParameterizedTest
  @ValueSource(longs = {300_000, 3_000_000, 300_000_000})
  void busyClientsGetThreeQuartersOfTheLoop(long clientNanos) {
    work.execute(() -> endlessStep("snapshot"));
    sliceAfter(clientNanos);
    assertThat(sliceAfter(clientNanos)).isEqualTo(clientNanos / 3);
  }

  @Test
  void aSlowCommandIsNotFollowedByALongSlice() {
    work.execute(() -> endlessStep("snapshot"));
    assertThat(sliceAfter(0)).isEqualTo(BackgroundWork.MIN_SLICE_NANOS);
    assertThat(sliceAfter(5_000_000_000L)).isEqualTo(2_000_000);
  }

  @Test
  void slicesPauseOnlyWhileRequestsArrive() {
    channel.freezeTime();
    work.execute(() -> endlessStep("snapshot"));
    requests++;
    sliceAfter(0);
    channel.runPendingTasks();
    assertThat(dueSlices).isEmpty();

    channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
    sliceAfter(0);
    channel.runPendingTasks();
    assertThat(dueSlices).hasSize(1);
  }

  @Test
  void differentKindsOfWorkTakeTurns() {
    work.execute(() -> endlessStep("snapshot"));
    work.execute(() -> endlessStep("expiry"));
    sliceAfter(0);
    assertThat(steps).containsExactly("snapshot", "expiry", "snapshot", "expiry", "snapshot");
  }

  @Test
  void anAlarmThatIsAlwaysOverdueGetsTheWholeShare() {
    Alarm[] alarm = new Alarm[1];
    alarm[0] =
        new Alarm(
            channel.eventLoop(),
            work,
            () -> {
              nanos += STEP_NANOS;
              alarm[0].wakeAt(1, 1);
            });
    alarm[0].wakeAt(1, 1);
    assertThat(sliceAfter(3_000_000)).isEqualTo(1_000_000);
  }

  /** The callers of an embedded cache can keep the queue of the real loop filled. */
  @Test
  void aStreamOfTasksDoesNotKeepOutTimers() {
    EventLoop loop = Transport.AUTO.loop("test", true);
    var tasksBeforeTimer = new CompletableFuture<Integer>();
    try {
      loop.execute(
          new Runnable() {
            private final CRC32 checksum = new CRC32();
            private final byte[] megabyte = new byte[1 << 20];
            private int tasks;

            @Override
            public void run() {
              if (tasks++ == 0) {
                loop.schedule(() -> tasksBeforeTimer.complete(tasks), 0, TimeUnit.SECONDS);
              }
              // Netty looks at its own clock after every 64 tasks, so each task takes real time.
              checksum.update(megabyte);
              if (!tasksBeforeTimer.isDone()) {
                loop.execute(this);
              }
            }
          });
      assertThat(tasksBeforeTimer.join()).isLessThan(1000);
    } finally {
      loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }
  }
}
