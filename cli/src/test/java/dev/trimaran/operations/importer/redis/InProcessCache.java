package dev.trimaran.operations.importer.redis;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
import java.io.IOException;
import java.io.UncheckedIOException;

/** A standalone cache in this process, and a connection to it. */
final class InProcessCache implements AutoCloseable {

  private final Cache<String, String> cache;
  final String address;
  final Client client;

  InProcessCache() {
    this(16);
  }

  InProcessCache(int databases) {
    try {
      cache = Cache.start(CacheSettings.ofStrings().withDatabases(databases).withPort(0));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    address = "127.0.0.1:" + cache.address().orElseThrow().getPort();
    client = new Client(address);
  }

  @Override
  public void close() {
    client.close();
    cache.close();
  }
}
