package dev.trimaran.usage.applications;

import static dev.trimaran.testcluster.model.FailureMode.LOSE_REPLY;
import static dev.trimaran.testcluster.model.FailureMode.OUTAGE;
import static dev.trimaran.testcluster.model.FailureMode.REJECT;
import static dev.trimaran.usage.applications.Retries.eventually;
import static dev.trimaran.usage.applications.Retries.retry;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testcluster.EveryCallFails;
import dev.trimaran.testcluster.TrimaranCluster;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.WatchOption;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application watches its settings with jetcd, and reloads them after each change. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WatcherTest {

  private static final ByteSequence PREFIX = ByteSequence.from("/settings/", UTF_8);

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().keyValueStore().build();

  private Client etcd;
  private Settings settings;

  @BeforeAll
  void start() {
    etcd = Client.builder().endpoints(cluster.etcdEndpoints()).retryDelay(10).build();
    publish("currency", "EUR");
    publish("checkout", "old");
    settings = new Settings(etcd, hasBug());
  }

  @AfterAll
  void stop() {
    settings.close();
    etcd.close();
  }

  @BeforeEach
  void awaitTheRestoredSettings() {
    eventually().until(() -> "old".equals(settings.values.get("checkout")));
  }

  @EveryCallFails(
      modes = {REJECT, LOSE_REPLY, OUTAGE},
      outageMillis = 2_000)
  void appliesAChangedSetting() {
    long revision = retry(() -> publish("checkout", "new"));

    eventually().until(() -> settings.handledRevision >= revision);
    assertThat(settings.values.get("checkout")).isEqualTo("new");
    assertThat(settings.values).containsEntry("currency", "EUR");
  }

  boolean hasBug() {
    return false;
  }

  /**
   * A reload relies on jetcd's few retries, so after an outage the old settings stay until the next
   * change.
   */
  static class WithBug extends WatcherTest {
    @Override
    boolean hasBug() {
      return true;
    }
  }

  private long publish(String name, String value) {
    var key = PREFIX.concat(ByteSequence.from(name, UTF_8));
    return etcd.getKVClient()
        .put(key, ByteSequence.from(value, UTF_8))
        .join()
        .getHeader()
        .getRevision();
  }

  static final class Settings implements AutoCloseable {

    private final ExecutorService reloads = Executors.newSingleThreadExecutor();
    private final Client etcd;
    private final boolean hasBug;
    private final Watch.Watcher watcher;
    volatile Map<String, String> values = Map.of();
    volatile long handledRevision;

    Settings(Client etcd, boolean hasBug) {
      this.etcd = etcd;
      this.hasBug = hasBug;
      var changes = WatchOption.builder().isPrefix(true).withRevision(load() + 1).build();
      watcher =
          etcd.getWatchClient()
              .watch(
                  PREFIX,
                  changes,
                  change -> reloads.submit(() -> reload(change.getHeader().getRevision())));
    }

    private void reload(long revision) {
      try {
        if (hasBug) {
          load();
        } else {
          retry(this::load);
        }
      } finally {
        handledRevision = revision;
      }
    }

    /** Returns the revision of the loaded settings. */
    private long load() {
      var reply =
          etcd.getKVClient()
              .get(PREFIX, GetOption.builder().isPrefix(true).build())
              .orTimeout(5, TimeUnit.SECONDS)
              .join();
      values =
          reply.getKvs().stream()
              .collect(
                  Collectors.toMap(
                      entry -> entry.getKey().substring(PREFIX.size()).toString(UTF_8),
                      entry -> entry.getValue().toString(UTF_8)));
      return reply.getHeader().getRevision();
    }

    @Override
    public void close() {
      watcher.close();
      reloads.shutdownNow();
    }
  }
}
