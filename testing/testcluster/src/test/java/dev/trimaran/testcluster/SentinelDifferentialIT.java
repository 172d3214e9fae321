package dev.trimaran.testcluster;

import static dev.trimaran.testcluster.TrimaranCluster.SENTINEL_MASTER_NAME;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Runs one program against Redis with Sentinel and against the test cluster's imitation. */
class SentinelDifferentialIT {

  private static final String LIBRARY =
      """
      #!lua name=visits
      redis.register_function('visit', function(keys) return redis.call('incr', keys[1]) end)
      """;

  interface Deployment {
    int sentinelPort();

    void awaitReplication();

    /** Prevents subsequent writes from reaching the replica. */
    void delayReplication();

    void failOver();

    void killPrimary();
  }

  private record Imitation(TrimaranCluster cluster) implements Deployment {
    @Override
    public int sentinelPort() {
      return cluster.sentinelUri().getPort();
    }

    @Override
    public void awaitReplication() {
      cluster.awaitReplication();
    }

    @Override
    public void delayReplication() {
      // The test cluster's replicas always lag.
    }

    @Override
    public void failOver() {
      cluster.failOverCache();
    }

    @Override
    public void killPrimary() {
      cluster.killCachePrimary();
    }
  }

  private final List<String> transcript = new ArrayList<>();

  @Test
  void failoversHaveTheSameOutcomesAsInRedis(@TempDir Path directory) throws IOException {
    List<String> expected;
    try (var redis = new RealSentinel()) {
      redis.start(directory);
      expected = run(redis);
    }
    assertThat(expected)
        .containsSubsequence(
            "SET kept 2: READONLY You can't write against a read only replica.",
            "SET lock alice NX PX 600000: OK",
            "SET lock bob NX PX 600000: OK")
        .anyMatch(line -> line.contains(": NOSCRIPT"));
    try (var cluster = TrimaranCluster.builder().nodes(2).redisWithSentinel().build()) {
      assertThat(run(new Imitation(cluster))).containsExactlyElementsOf(expected);
    }
  }

  private List<String> run(Deployment deployment) {
    transcript.clear();
    failOverWithoutACrash(deployment);
    crashAfterTakingALock(deployment);
    return List.copyOf(transcript);
  }

  private void failOverWithoutACrash(Deployment deployment) {
    int oldPort = primaryPort(deployment);
    String sha;
    deployment.awaitReplication();
    try (Jedis old = connect(oldPort)) {
      sha = old.scriptLoad("return 1");
      old.functionLoad(LIBRARY);
      send(old, "EVALSHA " + sha + " 0; SET kept 1; WAIT 1 0; WAIT 1; WAIT 1 -1; WAIT x 0");
      deployment.failOver();
      deployment.awaitReplication();
      send(old, "PING");
    }
    try (Jedis old = connect(oldPort);
        Jedis promoted = connect(primaryPort(deployment))) {
      send(old, "SET kept 2; GET kept; DEL kept; FLUSHALL; BLPOP list 1; PUBLISH news 1");
      send(old, "XGROUP CREATE stream group $ MKSTREAM; FUNCTION FLUSH; FCALL visit 1 visits");
      send(old, "MULTI; GET kept; INCR kept; EXEC; MULTI; GET kept; EXEC");
      send(old, "EVAL return(redis.call('get','kept')) 0; EVAL redis.call('del','kept') 0");
      send(promoted, "EVALSHA " + sha + " 0; FCALL visit 1 visits; GET kept");
      send(promoted, "MULTI; SET other 1; GET other; EXEC; WAIT 1 0");
      recordRole(old);
      recordRole(promoted);
    }
  }

  private void crashAfterTakingALock(Deployment deployment) {
    String sha;
    try (Jedis alice = connect(primaryPort(deployment))) {
      sha = alice.scriptLoad("return 2");
      send(alice, "SET confirmed alice NX; WAIT 1 0");
      deployment.delayReplication();
      send(alice, "SET lock alice NX PX 600000; DEL kept");
      deployment.killPrimary();
      send(alice, "PING");
    }
    try (Jedis bob = connect(primaryPort(deployment))) {
      send(bob, "SET lock bob NX PX 600000; SET confirmed bob NX; GET kept; WAIT 1 10");
      send(bob, "EVALSHA " + sha + " 0; FCALL visit 1 visits; MULTI; WAIT 1 0; EXEC");
      recordRole(bob);
    }
  }

  private void recordRole(Jedis redis) {
    transcript.add("ROLE: " + redis.role().getFirst());
    transcript.add(reply(redis, "HELLO").replaceAll(".*(role\\W+\\w+).*", "HELLO: $1"));
    redis
        .info()
        .lines()
        .filter(line -> line.matches("(role|connected_slaves|master_link_status):.*"))
        .forEach(transcript::add);
  }

  private void send(Jedis redis, String commands) {
    for (String command : commands.split("; ", -1)) {
      transcript.add(command + ": " + reply(redis, command.split(" ")));
    }
  }

  static String reply(Jedis redis, String... words) {
    try {
      String[] arguments = Arrays.copyOfRange(words, 1, words.length);
      Object reply = redis.sendCommand(() -> words[0].getBytes(UTF_8), arguments);
      return String.valueOf(SafeEncoder.encodeObject(reply));
    } catch (JedisDataException e) {
      return String.valueOf(e.getMessage());
    } catch (JedisConnectionException e) {
      return "disconnected";
    }
  }

  private static int primaryPort(Deployment deployment) {
    try (Jedis sentinel = connect(deployment.sentinelPort())) {
      return Integer.parseInt(sentinel.sentinelGetMasterAddrByName(SENTINEL_MASTER_NAME).get(1));
    }
  }

  static Jedis connect(int port) {
    return new Jedis("127.0.0.1", port, (int) Await.TIMEOUT.toMillis());
  }
}
