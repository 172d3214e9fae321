package dev.trimaran.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.config.ServerConfig.Role;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LoopDelaysTest {

  private final AtomicLong nanos = new AtomicLong();
  private final LoopDelays delays = new LoopDelays(nanos::get);
  private final Queue<Runnable> busyLoop = new ArrayDeque<>();

  private void run(Duration duration) {
    for (long i = 0; i < duration.dividedBy(LoopDelays.INTERVAL); i++) {
      nanos.addAndGet(LoopDelays.INTERVAL.toNanos());
      delays.tick();
    }
  }

  private Map<String, Double> scrape() {
    Map<String, Double> seconds = new HashMap<>();
    for (var point : ((GaugeSnapshot) delays.collect().get(0)).getDataPoints()) {
      seconds.put(point.getLabels().get("role"), point.getValue());
    }
    return seconds;
  }

  @Test
  void reportsAStallWhileItLastsAndToEveryScrapeOfTheNextMinute() {
    var isStalled = new CompletableFuture<Void>();
    delays.watch(Role.CACHE, Runnable::run);
    delays.watch(Role.KV, Runnable::run);
    delays.watch(
        Role.KV,
        probe -> {
          if (isStalled.isDone()) {
            probe.run();
          } else {
            busyLoop.add(probe);
          }
        });
    run(Duration.ofSeconds(2).plus(LoopDelays.INTERVAL));
    assertThat(scrape()).isEqualTo(Map.of("kv", 2.0, "cache", 0.0));

    run(Duration.ofSeconds(1));
    assertThat(busyLoop).hasSize(1);
    isStalled.complete(null);
    busyLoop.remove().run();
    assertThat(scrape()).containsEntry("kv", 3.0);
    run(LoopDelays.WINDOW);
    assertThat(scrape()).containsEntry("kv", 3.0);
    run(LoopDelays.WINDOW);
    assertThat(scrape()).containsEntry("kv", 0.0);
  }

  @Test
  void reportsAPauseOfTheWholeProcess() {
    delays.watch(Role.EVENTS, Runnable::run);
    nanos.addAndGet(Duration.ofSeconds(5).toNanos());
    run(Duration.ofSeconds(1));
    assertThat(scrape()).containsEntry("events", 5.0);
  }

  @Test
  void omitsARoleThatHasStopped() {
    delays.watch(
        Role.CACHE,
        probe -> {
          throw new RejectedExecutionException();
        });
    delays.watch(Role.KV, Runnable::run);
    run(Duration.ofSeconds(1));
    assertThat(scrape()).containsOnlyKeys("kv");
  }

  @Test
  void reportsTasksThatKeepALoopFromItsSockets() {
    var group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      EventLoop loop = group.next();
      delays.watchSockets(Role.CACHE, loop);
      var finished = new CompletableFuture<Void>();
      loop.execute(() -> {
        delays.tick();
        runSlices(loop, 10, finished);
      });
      InProcessCluster.join(finished);
      assertThat(scrape()).containsEntry("cache", 10.0);
    } finally {
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }

  private void runSlices(EventLoop loop, int remaining, CompletableFuture<Void> finished) {
    if (remaining == 0) {
      finished.complete(null);
    } else {
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      loop.execute(() -> runSlices(loop, remaining - 1, finished));
    }
  }
}
