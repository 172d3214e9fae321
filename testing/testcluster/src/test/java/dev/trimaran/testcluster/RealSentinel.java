package dev.trimaran.testcluster;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/** A primary, a replica and a Sentinel, each in a process of the installed {@code redis-server}. */
final class RealSentinel implements SentinelDifferentialIT.Deployment, AutoCloseable {

  private static final String NAME = TrimaranCluster.SENTINEL_MASTER_NAME;

  private final Map<Integer, Process> processes = new HashMap<>();
  private final int sentinel = FreePorts.pick();
  private int primary = FreePorts.pick();
  private int replica = FreePorts.pick();

  void start(Path directory) throws IOException {
    String common = "save \"\"\nrepl-diskless-sync-delay 0\n";
    start(directory, primary, common);
    start(directory, replica, common + "replicaof 127.0.0.1 " + primary);
    // The test starts each failover itself, so that a busy machine cannot cause one.
    String monitor =
        "sentinel monitor %s 127.0.0.1 %s 1\nsentinel down-after-milliseconds %s 600000";
    start(directory, sentinel, monitor.formatted(NAME, primary, NAME));
    String[] periods = {
      "DEBUG", "info-period", "200", "publish-period", "100", "tilt-period", "100"
    };
    call(sentinel, redis -> redis.sendCommand(Command.SENTINEL, periods));
  }

  private void start(Path directory, int port, String settings) throws IOException {
    Path home = Files.createDirectory(directory.resolve(Integer.toString(port)));
    Files.writeString(
        home.resolve("redis.conf"), "bind 127.0.0.1\nport " + port + "\n" + settings + "\n");
    var builder = new ProcessBuilder("redis-server", "redis.conf").directory(home.toFile());
    builder.command().addAll(port == sentinel ? List.of("--sentinel") : List.of());
    builder.redirectErrorStream(true).redirectOutput(home.resolve("log").toFile());
    processes.put(port, builder.start());
    await("Redis listens", port, redis -> redis.ping().equals("PONG"));
  }

  private static <T> T call(int port, Function<Jedis, T> request) {
    try (Jedis redis = SentinelDifferentialIT.connect(port)) {
      return request.apply(redis);
    }
  }

  private static void await(String goal, int port, Function<Jedis, Boolean> condition) {
    Await.that(goal)
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> call(port, condition));
  }

  @Override
  public int sentinelPort() {
    return sentinel;
  }

  @Override
  public void awaitReplication() {
    await("the replica connects", replica, redis -> redis.info().contains("master_link_status:up"));
    await(
        "the replica catches up",
        primary,
        redis -> {
          redis.publish("replicated", "");
          return redis.waitReplicas(1, 1_000) == 1;
        });
  }

  @Override
  public void delayReplication() {
    call(primary, redis -> redis.aclSetUser("default", "-psync", "-sync"));
    call(primary, redis -> redis.sendCommand(Command.CLIENT, "KILL", "TYPE", "replica"));
  }

  @Override
  public void killPrimary() {
    kill(Objects.requireNonNull(processes.remove(primary)));
    failOver();
  }

  @Override
  public void failOver() {
    int promoted = replica;
    await(
        "the failover ends",
        sentinel,
        redis -> {
          Map<String, String> state = redis.sentinelMaster(NAME);
          boolean hasEnded = Integer.toString(promoted).equals(state.get("port"));
          if (!hasEnded && !state.containsKey("failover-state")) {
            redis.sentinelFailover(NAME);
          }
          return hasEnded;
        });
    replica = primary;
    primary = promoted;
  }

  private static void kill(Process process) {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    processes.values().forEach(RealSentinel::kill);
  }
}
