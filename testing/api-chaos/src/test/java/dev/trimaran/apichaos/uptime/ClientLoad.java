package dev.trimaran.apichaos.uptime;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.Election;
import dev.trimaran.client.api.LocalCopy;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.MapWatch;
import dev.trimaran.client.api.Registration;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** The Java API, with a new name for every map, cache, counter, lock, election and job. */
record ClientLoad(Trimaran client) implements Workload {
  private static final Duration TTL = Duration.ofMillis(200);
  private static final CacheOptions NEAR = CacheOptions.defaults().withNearCache(10, TTL);

  /**
   * Opens as many caches as the client keeps without a reference, so that their number is stable.
   */
  static ClientLoad warmedUp(Trimaran client) {
    for (int i = 0; i < 1000; i++) {
      var _ = client.cache("unused-" + i, String.class, String.class, NEAR);
    }
    return new ClientLoad(client);
  }

  @Override
  public void run(long id) throws InterruptedException {
    String name = "name-" + id;
    map(client.map(name, String.class, String.class));
    for (CacheOptions options : List.of(CacheOptions.defaults(), NEAR)) {
      var cache = client.cache(name, String.class, String.class, options);
      cache.getOrLoad("loaded", TTL, key -> "value");
      cache.put("key", "value", TTL);
      var _ = cache.get("key");
      cache.remove("key");
    }
    // A counter cannot be deleted, so only this one is written.
    client.counter("rounds").incrementAndGet();
    client.counter(name).get();
    try (LockHandle lock = client.lock(name).acquire(Await.TIMEOUT)) {
      lock.onLost(() -> {});
      client.lock(name).tryAcquire().ifPresent(LockHandle::close);
    }
    elect(client.election(name));
    client.schedule(name, Duration.ofDays(365), () -> {}).close();
    client.health();
  }

  /** Leaves a lock and a watch open, which closing the client must release. */
  void useEachSystem(long id) {
    String name = "name-" + id;
    var _ = client.lock(name).acquire(Await.TIMEOUT);
    var _ = client.map(name, String.class, String.class).watch(change -> {});
    var _ = client.cache(name, String.class, String.class, NEAR).get("key");
    var _ = client.events().read(Read.stream(name));
  }

  private static void map(DistributedMap<String, String> map) throws InterruptedException {
    try (MapWatch watch = map.watch(change -> {});
        LocalCopy<String, String> copy = map.localCopy();
        Registration registration = map.register("registered", "value")) {
      watch.awaitReady(Await.TIMEOUT);
      registration.onLost(() -> {});
      map.put("key", "value");
      map.compute("key", (key, value) -> "changed");
      Await.until("the copy has the entry", () -> copy.isReady() && copy.get("key").isPresent());
    } finally {
      map.clear();
    }
  }

  private static void elect(Election election) {
    var observation = election.observe(leader -> {});
    try (observation;
        var candidate = election.campaign("candidate", lock -> new CountDownLatch(1).await())) {
      Await.until("the candidate leads", candidate::isLeader);
    }
  }
}
