package dev.trimaran.client;

import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.api.Counter;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.Health;
import dev.trimaran.client.discovery.Locator;
import dev.trimaran.events.toolkit.log.EventLog;
import java.time.Duration;

/** Connects the parts of the client, and closes them in order. */
final class ClusterClient implements Trimaran {
  private final Locator locator;

  ClusterClient(Locator locator, String namespace, Duration timeout, Duration sessionTtl) {
    this.locator = locator;
  }

  @Override
  public <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values) {
    throw new UnsupportedOperationException("map");
  }

  @Override
  public <K, V> DistributedCache<K, V> cache(
      String name, Codec<K> keys, Codec<V> values, CacheOptions options) {
    throw new UnsupportedOperationException("cache");
  }

  @Override
  public Counter counter(String name) {
    throw new UnsupportedOperationException("counter");
  }

  @Override
  public EventLog events() {
    throw new UnsupportedOperationException("events");
  }

  @Override
  public Health health() {
    throw new UnsupportedOperationException("health");
  }

  @Override
  public void close() {
    locator.close();
  }
}
