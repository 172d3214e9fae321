package dev.trimaran.client;

import dev.trimaran.base.reflect.TypeCaches;
import dev.trimaran.base.value.Codec;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.Counter;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.Election;
import dev.trimaran.client.api.FencedLock;
import dev.trimaran.client.api.Health;
import dev.trimaran.client.api.Job;
import dev.trimaran.client.api.Schedule;
import dev.trimaran.client.api.Statistics;
import dev.trimaran.client.cache.Caches;
import dev.trimaran.client.config.LocalMember;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.discovery.Locator;
import dev.trimaran.client.events.LazyEventLog;
import dev.trimaran.client.job.Jobs;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.lock.Locks;
import dev.trimaran.client.lock.Namespace;
import dev.trimaran.client.map.Maps;
import dev.trimaran.client.session.Session;
import dev.trimaran.client.session.Workers;
import dev.trimaran.events.toolkit.log.EventLog;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.stream.Stream;

/** Connects the parts of the client, and closes them in order. */
final class ClusterClient implements Trimaran {
  private final Locator locator;
  private final Store store;
  private final Session session;
  private final Workers workers;
  private final Locks locks;
  private final Jobs jobs;
  private final Maps maps;
  private final Caches caches;
  private final LazyEventLog events;
  private final HealthChecks health;
  private final Statistics statistics;

  ClusterClient(
      Locator locator,
      LocalMember member,
      Namespace names,
      Duration timeout,
      Duration cacheTimeout,
      Duration sessionTtl) {
    String namespace = names.prefix();
    this.locator = locator;
    this.store = new Store(() -> locator.locate(Service.KV), timeout, member.store());
    this.session = new Session(store, sessionTtl);
    this.workers = new Workers(timeout);
    this.locks = new Locks(store, session, workers, names);
    this.jobs = new Jobs(store, session, workers, namespace, InstantSource.system());
    this.maps = new Maps(store, session, workers, namespace);
    Function<Service, ServiceConfig> started =
        service -> {
          member.awaitPorts().run();
          return locator.locate(service);
        };
    this.caches =
        new Caches(() -> started.apply(Service.CACHE).withTimeout(cacheTimeout), namespace);
    this.events = new LazyEventLog(() -> started.apply(Service.EVENTS));
    this.health = new HealthChecks(locator, store, jobs, caches, events, namespace);
    this.statistics = new ClientStatistics(store, session);
    locator.onStoreMoved(moved -> store.refresh());
  }

  @Override
  public FencedLock lock(String name) {
    return locks.lock(name);
  }

  @Override
  public Election election(String name) {
    return locks.election(name);
  }

  @Override
  public Job schedule(String name, Schedule schedule, Job.Task task) {
    return jobs.schedule(name, schedule, task);
  }

  @Override
  public <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values) {
    return maps.map(name, keys, values);
  }

  @Override
  public <K, V> DistributedCache<K, V> cache(
      String name, Codec<K> keys, Codec<V> values, CacheOptions options) {
    return caches.open(name, keys, values, options);
  }

  @Override
  public Counter counter(String name) {
    return maps.counter(name);
  }

  @Override
  public EventLog events() {
    return events;
  }

  @Override
  public Health health() {
    return new Health(
        Stream.concat(health.problems().stream(), workers.problems().stream()).toList());
  }

  @Override
  public Statistics statistics() {
    return statistics;
  }

  @Override
  public void close() {
    workers.close(); // First, so that tasks stop while they still hold their locks.
    session.close();
    store.close();
    caches.close();
    events.shutDown();
    locator.close();
    TypeCaches.clear();
  }
}
