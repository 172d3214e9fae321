package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import dev.trimaran.base.value.KeyValueCache;
import dev.trimaran.client.Trimaran;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Each test runs on the local cache, and on two instances of the distributed cache. */
@Tag("slow")
@ParameterizedClass
@ValueSource(booleans = {false, true})
class CacheTransactionsTest {
  @RegisterExtension
  static final TrimaranCluster CLUSTER =
      TrimaranCluster.builder().nodes(1).cache().timeout(Await.TIMEOUT).build();

  record Token(int code) {}

  private final DataSourceTransactionManager manager =
      new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final String name = UUID.randomUUID().toString();
  private final CacheAdapter cache;
  private final CacheAdapter other;

  CacheTransactionsTest(boolean isDistributed) throws IOException {
    cache = open(isDistributed);
    other = isDistributed ? open(true) : cache;
  }

  private CacheAdapter open(boolean isDistributed) throws IOException {
    var beans = new DefaultListableBeanFactory();
    var properties =
        new Binder(new MapConfigurationPropertySource(Map.of("cache.transaction-aware", true)))
            .bindOrCreate("cache", CacheProperties.class);
    var policy = CachePolicy.of(properties, beans, new StandardEnvironment());
    if (isDistributed) {
      Trimaran client =
          Trimaran.builder().redis(CLUSTER.redisUri().toString()).timeout(Await.TIMEOUT).build();
      opened.add(client);
      return new ClusterCaches(client, policy, beans).getCache(name);
    }
    var caches = new TrimaranCaches(policy.types().graphs, 1 << 20, policy);
    opened.add(caches);
    return caches.getCache(name);
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
    assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
  }

  private void in(int propagation, Consumer<TransactionStatus> work) {
    new TransactionTemplate(manager, new DefaultTransactionDefinition(propagation))
        .executeWithoutResult(work);
  }

  private void commit(Runnable work) {
    in(PROPAGATION_REQUIRES_NEW, status -> work.run());
  }

  private void rollBack(int propagation, Runnable work) {
    in(
        propagation,
        status -> {
          work.run();
          status.setRollbackOnly();
        });
  }

  private void outside(Runnable work) {
    in(PROPAGATION_NOT_SUPPORTED, status -> work.run());
  }

  private void assertPublished(Object key, @Nullable Object value) {
    outside(() -> assertThat(other.get(key, Object.class)).isEqualTo(value));
  }

  @SuppressWarnings("unchecked")
  private KeyValueCache<String, Object> nativeCache() {
    return (KeyValueCache<String, Object>) other.getNativeCache();
  }

  private List<Consumer<Object>> waysToStore(Object key) {
    return List.of(
        value -> cache.put(key, value),
        value -> {
          assertThat(cache.get(key)).isNull();
          cache.put(key, value);
        },
        value -> cache.get(key, () -> value),
        value -> cache.retrieve(key, () -> CompletableFuture.completedFuture(value)).join());
  }

  @Test
  void publishesTheKeyAndTheValueAsTheyWereAtTheCall() {
    var key = new ArrayList<String>();
    for (Consumer<Object> store : waysToStore(key)) {
      commit(() -> {
        var value = new ArrayList<>(List.of("returned"));
        store.accept(value);
        value.add("later");
        key.add("later");
        assertPublished(List.of(), null);
      });
      key.clear();
      assertPublished(key, List.of("returned"));
      cache.clear();
    }
  }

  @Test
  void anEvictionOrARollbackCancelsTheValue() {
    List<Runnable> evictions =
        List.of(
            () -> commit(() -> other.evict("k")),
            () -> outside(other::clear),
            () -> cache.evict("k"),
            cache::clear,
            cache::invalidate);
    for (Consumer<Object> store : waysToStore("k")) {
      for (Runnable eviction : evictions) {
        commit(() -> {
          store.accept("old");
          eviction.run();
          assertThat(cache.get("k")).isNull();
        });
        assertThat(nativeCache().size()).isZero();
      }
      rollBack(PROPAGATION_REQUIRES_NEW, () -> store.accept("undone"));
      assertThat(nativeCache().size()).isZero();
      commit(() -> rollBack(PROPAGATION_NESTED, () -> store.accept("undone")));
      assertThat(nativeCache().size()).isZero();
    }
  }

  @Test
  void publishesAValueThatFollowsItsOwnEviction() {
    for (Consumer<Object> store : waysToStore("k")) {
      cache.put("k", "old");
      commit(() -> {
        cache.evict("k");
        store.accept("new");
        assertPublished("k", "old");
      });
      assertPublished("k", "new");
    }
    commit(() -> {
      cache.clear();
      cache.put("next", "new");
    });
    assertPublished("k", null);
    assertPublished("next", "new");
  }

  @Test
  void otherCallersShareALoadWithoutWaitingForAWriter() {
    commit(() ->
        cache.get(
            "k",
            () -> {
              outside(() -> {
                assertThat(nativeCache().get("k")).isEmpty();
                assertThat(other.get("k", () -> "committed")).isEqualTo("committed");
                assertThat(cache.get("k", () -> "repeated")).isEqualTo("committed");
              });
              return "uncommitted";
            }));
    assertPublished("k", "uncommitted");
  }

  @Test
  void aPutRemovesAValueThatWasStoredBeforeItsCommit() {
    commit(() -> {
      cache.put("k", "new");
      assertThat(other.putIfAbsent("k", "old")).isNull();
      assertPublished("k", "old");
    });
    assertPublished("k", null);
  }

  @Test
  void publishesAFutureThatCompletesAfterTheCommit() {
    var late = new CompletableFuture<String>();
    commit(() -> assertThat(cache.retrieve("k", () -> late)).isNotDone());
    late.complete("late");
    Await.asserted(() -> assertPublished("k", "late"));
  }

  @Test
  void doesNotPublishAnUncommittedResultFromTheThreadOfAFuture() {
    rollBack(
        PROPAGATION_REQUIRES_NEW,
        () -> {
          var _ = cache.retrieve("k");
          CompletableFuture.runAsync(() -> cache.put("k", "uncommitted")).join();
        });
    assertPublished("k", null);
    cache.put("k", "later");
    assertPublished("k", "later");
  }

  @Test
  void aListenerSeesTheCommittedChangesAndAddsItsOwn() {
    commit(() -> {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCommit() {
              assertPublished("k", "new");
              cache.evict("k");
              cache.get("next", () -> "loaded");
            }
          });
      cache.put("k", "new");
    });
    assertPublished("k", null);
    assertPublished("next", "loaded");
  }

  @Test
  void anOversizedPutLeavesNoStaleValue() {
    cache.put("k", "old");
    commit(() -> {
      cache.put("k", new byte[2 << 20]);
      cache.put("reserved", "new");
      assertThat(cache.putIfAbsent("reserved", new byte[2 << 20])).isNull();
    });
    assertThat(cache.get("k", Object.class)).isNotEqualTo("old");
  }

  @Test
  void aClearCancelsASharedLoad() {
    cache.get("k", other::invalidate);
    assertPublished("k", null);
  }

  @Test
  void putIfAbsentKeepsAnEntryOfAnUnknownClass() {
    cache.put("k", new Token(7));
    assertThat(other.putIfAbsent("k", "second")).isNotNull();
    assertThat(other.putIfAbsent("k", Thread.currentThread())).isNotNull();
    assertThat(other.get("k", Token.class)).isEqualTo(new Token(7));
  }
}
