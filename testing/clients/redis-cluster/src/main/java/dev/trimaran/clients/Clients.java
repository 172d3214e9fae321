package dev.trimaran.clients;

import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.redisson.Redisson;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

/** Jedis, Lettuce and Redisson with the settings of docs/cache/cluster.md; see faults.py. */
public class Clients {

  private static final Duration SECOND = Duration.ofSeconds(1);

  public static void main(String[] ports) {
    List<String> nodes = Arrays.stream(ports).map(port -> "127.0.0.1:" + port).toList();
    connect(() -> jedis(nodes.stream().map(HostAndPort::from).collect(Collectors.toSet())));
    connect(() -> lettuce("Lettuce", nodes, ReadFrom.UPSTREAM));
    connect(() -> lettuce("Lettuce-replica", nodes, ReadFrom.REPLICA_PREFERRED));
    connect(() -> redisson(nodes));
  }

  /** On a busy machine a cold JVM needs more than the one second that its first connection has. */
  private static void connect(Runnable client) {
    for (int attempt = 1; ; attempt++) {
      try {
        client.run();
        return;
      } catch (RuntimeException e) {
        if (attempt == 5) {
          throw e;
        }
      }
    }
  }

  private static void jedis(Set<HostAndPort> nodes) {
    var client =
        redis.clients.jedis.RedisClusterClient.builder()
            .nodes(nodes)
            .clientConfig(DefaultJedisClientConfig.builder().timeoutMillis(1_000).build())
            .poolConfig(new ConnectionPoolConfig())
            .topologyRefreshPeriod(SECOND)
            .maxTotalRetriesDuration(SECOND)
            .build();
    start("Jedis", client::set, client::get);
  }

  private static void lettuce(String name, List<String> nodes, ReadFrom readFrom) {
    var client =
        RedisClusterClient.create(
            nodes.stream().map(at -> RedisURI.create("redis://" + at + "?timeout=1s")).toList());
    client.setOptions(
        ClusterClientOptions.builder()
            .topologyRefreshOptions(
                ClusterTopologyRefreshOptions.builder().enablePeriodicRefresh(SECOND).build())
            .timeoutOptions(TimeoutOptions.enabled(SECOND))
            .build());
    var connection = client.connect();
    connection.setReadFrom(readFrom);
    var commands = connection.sync();
    start(name, commands::set, commands::get);
  }

  private static void redisson(List<String> nodes) {
    var config = new Config().setCodec(StringCodec.INSTANCE).setNettyThreads(2);
    config
        .useClusterServers()
        .addNodeAddress(nodes.stream().map(at -> "redis://" + at).toArray(String[]::new))
        .setScanInterval(1_000)
        .setTimeout(1_000)
        .setConnectTimeout(1_000)
        .setMasterConnectionMinimumIdleSize(2);
    var client = Redisson.create(config);
    start(
        "Redisson",
        (key, value) -> client.getBucket(key).set(value),
        key -> client.<String>getBucket(key).get());
  }

  private static void start(
      String name, BiConsumer<String, String> set, UnaryOperator<String> get) {
    Thread.ofPlatform()
        .start(() -> {
          int failures = 0;
          for (long round = 0; ; round++) {
            try {
              System.out.println(
                  name + " " + round(name, failures, Long.toString(round), set, get));
            } catch (RuntimeException e) {
              failures++;
              System.out.println(name + " failed " + e.getClass().getSimpleName());
            }
            try {
              Thread.sleep(50);
            } catch (InterruptedException e) {
              return;
            }
          }
        });
  }

  private static String round(
      String name,
      int failures,
      String value,
      BiConsumer<String, String> set,
      UnaryOperator<String> get) {
    for (int i = 0; i < 12; i++) {
      String key = "{" + name + ":" + i + "}" + failures;
      set.accept(key, value);
      if (!value.equals(get.apply(key))) {
        return "wrong " + key;
      }
    }
    return "done";
  }
}
