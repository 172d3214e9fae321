package dev.trimaran.learn.finale;

import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Clients that continuously write new keys and record which writes were acknowledged. */
final class Writers implements AutoCloseable {

  static final String PREFIX = "finale/";

  private static final long PAUSE_MILLIS = 10;
  private static final long ETCDCTL_PAUSE_MILLIS = 200;

  private final List<String> endpoints;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicInteger byEtcdctl = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean closed;
  private volatile boolean hasEtcdctl = true;

  Writers(List<String> endpoints) {
    this.endpoints = endpoints;
    for (String endpoint : endpoints) {
      threads.add(Thread.ofPlatform().daemon().start(() -> put(endpoint)));
    }
    threads.add(Thread.ofPlatform().daemon().start(this::etcdctl));
  }

  /** Returns the acknowledged keys. The value of each key is the key itself. */
  Set<String> acknowledged() {
    return Set.copyOf(acknowledged);
  }

  int count() {
    return acknowledged.size();
  }

  /** Returns how many of the keys etcdctl wrote, or empty if etcdctl is not installed. */
  OptionalInt byEtcdctl() {
    return hasEtcdctl ? OptionalInt.of(byEtcdctl.get()) : OptionalInt.empty();
  }

  private void put(String endpoint) {
    var config = KvClientConfig.of(List.of(endpoint)).withTimeout(Duration.ofSeconds(2));
    try (KvClient client = KvClient.connect(config)) {
      for (int number = 0; !closed; number++) {
        String key = PREFIX + endpoint + "/" + number;
        try {
          KvClient.join(client.put(key, key));
          acknowledged.add(key);
        } catch (KvException _) {
          // The write was not acknowledged, so the key may or may not exist.
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void etcdctl() {
    try {
      for (int number = 0; !closed; number++) {
        String key = PREFIX + "etcdctl/" + number;
        String endpoint = endpoints.get(number % endpoints.size());
        var command =
            new ProcessBuilder(
                "etcdctl", "--endpoints", endpoint, "--command-timeout", "1s", "put", key, key);
        command.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
        command.environment().put("ETCDCTL_API", "3");
        command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        if (command.start().waitFor() == 0) {
          acknowledged.add(key);
          byEtcdctl.incrementAndGet();
        }
        Thread.sleep(ETCDCTL_PAUSE_MILLIS);
      }
    } catch (IOException _) {
      hasEtcdctl = false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops writing, and waits for the puts in progress. */
  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
