package dev.trimaran.benchmarks.cache.expiry;

import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Subscribes to expiry notifications and records their arrival time for each probe key (a key whose
 * expiry is being timed).
 */
final class ExpiryListener implements AutoCloseable {

  static final String PROBE_KEY_PREFIX = "probe:";

  private static final String CHANNEL = "__keyevent@0__:expired";

  private final RespClient client;
  private final AtomicLongArray events;
  private final CountDownLatch missing;

  /** Subscribes and returns when the server has confirmed the subscription. */
  ExpiryListener(InetSocketAddress server, int probes) throws IOException {
    client = new RespClient(server);
    events = new AtomicLongArray(probes);
    missing = new CountDownLatch(probes);
    client.call("SUBSCRIBE", CHANNEL);
    Thread.ofPlatform().name("expired-events").daemon().start(this::listen);
  }

  private void listen() {
    try {
      while (true) {
        List<String> push = client.reply();
        long now = micros(Instant.now());
        String key = push.size() == 3 ? push.get(2) : "";
        if (key.startsWith(PROBE_KEY_PREFIX)) {
          int probe = Integer.parseInt(key.substring(PROBE_KEY_PREFIX.length()));
          if (events.compareAndSet(probe, 0, now)) {
            missing.countDown();
          }
        }
      }
    } catch (IOException e) {
      // The connection was closed. Outstanding notifications are reported as missing.
    }
  }

  /**
   * Waits until all notifications have arrived or until {@code end}, and returns whether all
   * arrived.
   */
  boolean await(Instant end) throws InterruptedException {
    long remaining = Instant.now().until(end, ChronoUnit.MILLIS);
    return missing.await(Math.max(0, remaining), TimeUnit.MILLISECONDS);
  }

  /**
   * Returns the arrival time of each notification, in microseconds since the epoch. The entry for a
   * missing notification is 0.
   */
  long[] events() {
    return IntStream.range(0, events.length()).mapToLong(events::get).toArray();
  }

  static long micros(Instant moment) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, moment);
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
