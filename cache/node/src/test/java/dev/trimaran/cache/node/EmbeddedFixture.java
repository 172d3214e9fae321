package dev.trimaran.cache.node;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.random.SeededRandomness;
import java.io.IOException;
import java.io.UncheckedIOException;
import redis.clients.jedis.Jedis;

/** An embedded cache with two databases, a manual clock and a client on its Redis port. */
final class EmbeddedFixture implements AutoCloseable, Clock {

  private static final long START_MS = 1_700_000_000_000L;

  final CacheNode node;
  final Cache<String, String> cache;
  final Jedis port;

  /** Changing this value lets time pass on both clocks. */
  volatile long nowMs = START_MS;

  /**
   * Runs whenever a thread reads the wall clock. An optimistic read does so between taking its
   * stamp and copying the value.
   */
  volatile Runnable onClockRead = () -> {};

  EmbeddedFixture(CacheSettings<String, String> base) {
    CacheSettings<String, String> settings = base.withDatabases(2).withPort(0);
    var outside =
        new CacheNode.Outside(this, new SeededRandomness(1), settings.disk().orElse(null));
    try {
      node = CacheNode.inside(settings.config(), outside);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    cache = Cache.on(node, settings);
    port = connect();
  }

  Jedis connect() {
    return new Jedis("127.0.0.1", node.addresses().getFirst().getPort(), 60_000);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime() + (nowMs - START_MS) * 1_000_000;
  }

  @Override
  public long currentTimeMillis() {
    onClockRead.run();
    return nowMs;
  }

  @Override
  public void close() {
    port.close();
    cache.close();
  }
}
