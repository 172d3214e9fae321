package dev.trimaran.server.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Writes increasing numbers to a set of keys and records which writes were acknowledged. Each write
 * also returns the previous value, so a lost write is noticed even if the key is overwritten later.
 */
final class RecordingLoad implements AutoCloseable {

  static final int KEYS = 500;

  private static final Duration PAUSE = Duration.ofMillis(1);
  private static final int WRITES_PER_CONNECTION = 200;

  private final ClusterUnderTest cluster;
  private final Random random = new Random(1);
  private final long[] acknowledged = new long[KEYS];
  private final AtomicLong lastSent = new AtomicLong();
  private final AtomicLong writes = new AtomicLong();
  private final List<String> violations = new ArrayList<>();
  private final Thread thread;

  /** Writes up to this number may have been deleted on purpose. */
  private volatile long deletedUpTo;

  private volatile boolean stopped;
  private int indefinite;

  RecordingLoad(ClusterUnderTest cluster) {
    this.cluster = cluster;
    thread = Thread.ofPlatform().name("recording-load").unstarted(this::run);
    thread.start();
  }

  static Jedis connect(ClusterUnderTest cluster, int node) {
    var config =
        DefaultJedisClientConfig.builder()
            .serverDefaultProtocol()
            .timeoutMillis((int) Await.TIMEOUT.toMillis());
    return new Jedis("127.0.0.1", cluster.layout().port(node, Port.CACHE), config.build());
  }

  private void run() {
    while (!stopped) {
      List<Integer> nodes = cluster.layout().running();
      if (!nodes.isEmpty()) {
        writeThrough(nodes.get(random.nextInt(nodes.size())));
      }
      Await.pause(PAUSE.multipliedBy(20));
    }
  }

  private void writeThrough(int node) {
    try (Jedis client = connect(cluster, node)) {
      for (int i = 0; i < WRITES_PER_CONNECTION && !stopped; i++) {
        int key = random.nextInt(KEYS);
        long number = lastSent.incrementAndGet();
        check(key, client.setGet("load:" + key, String.format(Locale.ROOT, "%012d", number)));
        acknowledged[key] = number;
        writes.incrementAndGet();
        Await.pause(PAUSE);
      }
    } catch (JedisConnectionException e) {
      // The node is restarting. The write in flight was not acknowledged.
    } catch (JedisDataException e) {
      String error = String.valueOf(e.getMessage());
      if (error.contains("may or may not last")) {
        indefinite++;
      } else if (!error.startsWith("LOADING") && !error.startsWith("CLUSTERDOWN")) {
        violations.add("n" + node + " refused a write: " + error + memoryReport());
      }
    } catch (RuntimeException e) {
      violations.add("a write through n" + node + " failed: " + e);
    }
  }

  /** Describes each node's memory, because a full replica also makes its primary reject writes. */
  private String memoryReport() {
    var report = new StringBuilder(" at " + Instant.now());
    for (int node : cluster.layout().running()) {
      report.append("\nn").append(node);
      try (Jedis client = connect(cluster, node)) {
        client
            .info("all")
            .lines()
            .filter(line -> line.matches("(used_memory(_peak)?|ring_keys_held):.*"))
            .forEach(line -> report.append(' ').append(line));
      } catch (JedisConnectionException | JedisDataException e) {
        report.append(' ').append(e.getMessage());
      }
    }
    return report.toString();
  }

  private void check(int key, @Nullable String value) {
    long found = value == null ? 0 : Long.parseLong(value);
    if (found < acknowledged[key] && acknowledged[key] > deletedUpTo) {
      violations.add(
          "key " + key + " is " + value + " after " + acknowledged[key] + " was acknowledged");
    }
  }

  /** Runs an action that deletes all keys. Only writes that are sent afterwards must survive. */
  void whileDeleting(Runnable action) {
    deletedUpTo = Long.MAX_VALUE;
    action.run();
    deletedUpTo = lastSent.get();
  }

  /** Waits until some more writes have been acknowledged. */
  void awaitProgress() throws Exception {
    long target = writes.get() + WRITES_PER_CONNECTION;
    cluster.await("writes are acknowledged", () -> writes.get() >= target);
  }

  /**
   * Stops the load, and checks that no write was refused and that no acknowledged write is lost.
   */
  void verify(String title) throws Exception {
    awaitProgress();
    stopped = true;
    thread.join();
    try (Jedis client = connect(cluster, 3)) {
      for (int key = 0; key < KEYS; key++) {
        check(key, client.get("load:" + key));
      }
    }
    System.out.printf(
        Locale.ROOT,
        "%s: %d writes acknowledged, %d indefinite, %d violations%n",
        title,
        writes.get(),
        indefinite,
        violations.size());
    assertThat(violations).isEmpty();
  }

  @Override
  public void close() {
    stopped = true;
  }
}
