package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * A closed-loop load generator for blocking clients. Each client has its own thread and starts its
 * next call as soon as the previous call returns.
 */
final class ClosedLoop {

  private static final long MAX_LATENCY_MICROS = 120_000_000;
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(60);

  /** One call of a client. Returning false or throwing an exception counts as an error. */
  @FunctionalInterface
  interface Call {
    boolean execute() throws Exception;
  }

  private volatile boolean recording;
  private volatile boolean ended;

  /**
   * Runs the load for the duration {@code ramp} as a warm-up, and then measures it for the duration
   * {@code window}.
   */
  LoadResult run(List<Call> calls, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws InterruptedException {
    List<Client> clients = new ArrayList<>();
    for (Call call : calls) {
      var client = new Client(call);
      clients.add(client);
      client.thread.start();
    }
    TimeUnit.NANOSECONDS.sleep(ramp.toNanos());
    probe.opened();
    long from = System.nanoTime();
    recording = true;
    TimeUnit.NANOSECONDS.sleep(window.toNanos());
    recording = false;
    long to = System.nanoTime();
    probe.closed();
    ended = true;
    for (Client client : clients) {
      if (!client.thread.join(DRAIN_TIMEOUT)) {
        throw new IllegalStateException("calls did not complete within " + DRAIN_TIMEOUT);
      }
    }
    return sum(clients, to - from);
  }

  private static LoadResult sum(List<Client> clients, long nanos) {
    var micros = new Histogram(MAX_LATENCY_MICROS, 3);
    long errors = 0;
    String first = "";
    for (Client client : clients) {
      micros.add(client.micros);
      errors += client.errors;
      first = first.isEmpty() ? client.firstError : first;
    }
    return new LoadResult(nanos, errors, first, micros);
  }

  private final class Client implements Runnable {

    private final Call call;
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this);
    private final Histogram micros = new Histogram(MAX_LATENCY_MICROS, 3);
    private long errors;
    private String firstError = "";

    Client(Call call) {
      this.call = call;
    }

    @Override
    public void run() {
      do {
        long from = System.nanoTime();
        String error = outcome();
        if (error != null) {
          firstError = firstError.isEmpty() ? error : firstError;
          errors++;
        } else if (recording) {
          micros.recordValue(Math.min((System.nanoTime() - from) / 1_000, MAX_LATENCY_MICROS));
        }
      } while (!ended);
    }

    private @Nullable String outcome() {
      try {
        return call.execute() ? null : "unexpected response";
      } catch (Exception e) {
        return e.toString();
      }
    }
  }
}
