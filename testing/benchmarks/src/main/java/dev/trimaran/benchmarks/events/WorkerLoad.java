package dev.trimaran.benchmarks.events;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.load.LoadGenerator;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** A worker that catches up on a backlog, and calls a slow service once for each event. */
record WorkerLoad(Kind kind, int concurrency, Duration call) {

  private static final long START_TIMEOUT_SECONDS = 60;

  enum Kind {
    HANDLER,
    PROCESS_MANAGER
  }

  /** Measures plain threads that only make the calls. */
  Reading ceiling(Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws InterruptedException {
    return Reading.of(
        new ClosedLoop()
            .run(Collections.nCopies(concurrency, this::callService), ramp, window, probe),
        1);
  }

  /** Measures the worker on a new log, from its first call on. */
  Reading run(
      Toolkit toolkit,
      PostgresServers servers,
      Duration ramp,
      Duration window,
      LoadGenerator.Probe probe)
      throws IOException, InterruptedException {
    servers.execute("drop schema if exists trimaran cascade");
    var completed = new LongAdder();
    var started = new CountDownLatch(1);
    Runnable counted =
        () -> {
          started.countDown();
          if (callService()) {
            completed.increment();
          }
        };
    try (var pool = new HikariDataSource()) {
      pool.setJdbcUrl(servers.url());
      toolkit.open(pool);
      Runnable stop = () -> {};
      try {
        toolkit.placeOrders(
            Math.toIntExact(concurrency * ramp.plus(window).plusSeconds(1).dividedBy(call)));
        stop =
            switch (kind) {
              case HANDLER -> toolkit.startHandler(concurrency, counted);
              case PROCESS_MANAGER -> toolkit.startProcessManager(concurrency, counted);
            };
        if (!started.await(START_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
          throw new IOException("the worker made no call within " + START_TIMEOUT_SECONDS + " s");
        }
        Thread.sleep(ramp);
        probe.opened();
        long from = System.nanoTime();
        long before = completed.sum();
        Thread.sleep(window);
        double calls = (double) (completed.sum() - before);
        double seconds = (System.nanoTime() - from) / 1e9;
        probe.closed();
        return new Reading(calls / seconds, Double.NaN, Double.NaN, 0, "").withRequests(calls);
      } finally {
        stop.run();
        toolkit.close();
      }
    }
  }

  private boolean callService() {
    try {
      Thread.sleep(call);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
