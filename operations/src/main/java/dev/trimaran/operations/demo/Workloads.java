package dev.trimaran.operations.demo;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Keeps the three systems of a local cluster under a light load until it is closed. */
public final class Workloads implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration STORE_PAUSE = Duration.ofMillis(100);
  private static final Duration CACHE_PAUSE = Duration.ofMillis(20);

  private final List<Thread> threads = new ArrayList<>();
  private final EventLog log;
  private final KvClient store;
  private final Map<String, RecordedLoad> loads;
  private volatile boolean isStopping;

  /**
   * Starts the workloads. {@code crashes} receives a line with the outcome of each node's crash.
   */
  public Workloads(ClusterDirectory cluster, Consumer<String> crashes) {
    List<String> events = cluster.endpoints(Service.EVENTS);
    Credentials login = cluster.credentials(Service.EVENTS);
    log = RemoteEventLog.connect(ClientConfigs.remote(events, login).withAttemptTimeout(TIMEOUT));
    var keys = KvClientConfig.of(cluster.endpoints(Service.KV)).withTimeout(TIMEOUT);
    store =
        KvClient.connectRequiringLeader(
            keys, ClientConfigs.kvSecurity(cluster.credentials(Service.KV)));
    var cache = new DemoCache(cluster.endpoints(Service.CACHE), cluster.credentials(Service.CACHE));
    loads =
        Map.of(
            "kv", new RecordedLoad(new DemoKeys(store), STORE_PAUSE),
            "cache", new RecordedLoad(cache, CACHE_PAUSE),
            "events", new RecordedLoad(new DemoOrders(log), STORE_PAUSE));
    for (RecordedLoad load : loads.values()) {
      startInBackground(load::run);
      startInBackground(load::runChecks);
    }
    for (String name : List.of("worker-a", "worker-b")) {
      startInBackground(() -> runWorker(name, cluster));
    }
    startInBackground(new DemoStock(log)::run);
    startInBackground(new DemoReport(cluster.path(), loads)::run);
    startInBackground(new AcknowledgingConsumer(events, login, "$et-OrderShipped", "mail")::run);
    startInBackground(new CrashMonitor(cluster, loads, crashes)::run);
  }

  private static void runWorker(String name, ClusterDirectory cluster) throws InterruptedException {
    try (Trimaran client =
        Trimaran.builder().directory(cluster.path()).namespace("shop/").build()) {
      new DemoWorker(name, client).run();
    }
  }

  /** Returns the log to which the orders are written. */
  public EventLog log() {
    return log;
  }

  /** Returns the number of acknowledged writes. */
  public int writes() {
    return loads.values().stream().mapToInt(RecordedLoad::writes).sum();
  }

  public int errors() {
    return loads.values().stream().mapToInt(RecordedLoad::errors).sum();
  }

  /** Work that continues until its thread is interrupted. */
  private interface Task {
    void run() throws InterruptedException;
  }

  /** Runs a task on a daemon thread, and ignores failures that occur during shutdown. */
  private void startInBackground(Task work) {
    Runnable task =
        () -> {
          try {
            work.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } catch (RuntimeException e) {
            if (!isStopping) {
              throw e;
            }
          }
        };
    threads.add(Thread.ofPlatform().daemon().start(task));
  }

  @Override
  public void close() {
    isStopping = true;
    threads.forEach(Thread::interrupt);
    log.close();
    store.close();
  }
}
