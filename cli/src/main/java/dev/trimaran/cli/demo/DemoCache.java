package dev.trimaran.cli.demo;

import java.util.BitSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The demo's keys in the cache. After an error it asks the next node. */
final class DemoCache implements RecordedLoad.Target {

  private static final int PATIENCE_MS = 2_000;
  private static final int BATCH = 1_000;

  private final List<String> endpoints;
  private int node;
  private Jedis client;

  DemoCache(List<String> endpoints) {
    this.endpoints = endpoints;
    client = connect();
  }

  private Jedis connect() {
    return new Jedis(
        HostAndPort.from(endpoints.get(node++ % endpoints.size())),
        DefaultJedisClientConfig.builder().resp2().timeoutMillis(PATIENCE_MS).build());
  }

  private synchronized <T> T ask(Function<Jedis, T> request) {
    try {
      return request.apply(client);
    } catch (JedisException e) {
      Jedis failed = client;
      client = connect();
      failed.close();
      throw e;
    }
  }

  /** Some reads miss, and one key is hot and grows: the dashboard has something to show. */
  @Override
  public void write(int number) {
    int other = ThreadLocalRandom.current().nextInt(number + number / 8 + 1);
    ask(cache -> cache.get("demo:" + other));
    ask(cache -> cache.zincrby("demo:ranking", 1, "player-" + other % 500));
    ask(cache -> cache.set("demo:" + number, Integer.toString(number)));
  }

  @Override
  public BitSet read(int end) {
    BitSet found = new BitSet();
    for (int first = 0; first < end; first += BATCH) {
      String[] keys =
          IntStream.range(first, first + BATCH).mapToObj(i -> "demo:" + i).toArray(String[]::new);
      List<String> values = ask(cache -> cache.mget(keys));
      for (int i = 0; i < BATCH; i++) {
        found.set(first + i, Integer.toString(first + i).equals(values.get(i)));
      }
    }
    return found;
  }
}
