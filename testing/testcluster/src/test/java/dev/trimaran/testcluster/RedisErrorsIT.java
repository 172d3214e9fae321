package dev.trimaran.testcluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Compares the injected errors with the replies of a real Redis that is in the corresponding state.
 */
class RedisErrorsIT {

  private static final int TIMEOUT_MS = 30_000;
  private static final String LIBRARY =
      """
      #!lua name=library
      redis.register_function('store', function(keys) return redis.call('set', keys[1], 1) end)
      redis.register_function{function_name='one', callback=function() return 1 end, flags={'no-writes'}}
      """;
  private static final String COMMANDS =
      """
      PING; SELECT 0; ECHO a; GET a; SET a 1; INCR a; EXPIRE a 9; GETEX a; DEL a; LPUSH l 1; LPOP l
      HSET h f 1; HDEL h f; XADD s 1 f 1; XGROUP CREATE s g 0 MKSTREAM; XACK s g 1; PUBLISH c 1; DBSIZE
      EVAL return(redis.call('get',KEYS[1])) 1 a; EVAL redis.call('set',KEYS[1],1) 1 a
      EVAL redis.call('del',KEYS[1])redis.call('set',KEYS[1],1) 1 a
      EVAL return(ARGV[1])or(redis.call('incr','a')) 0 early; FCALL store 1 a; FCALL one 0
      WATCH a; MULTI; SET a 1; EXEC; MULTI; SET a 1; DISCARD; MULTI; GET a; DEL a; EXEC; GET a
      """;

  @RegisterExtension static TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

  private final int port = FreePorts.pick();
  private final Jedis injected = new Jedis(cluster.redisUri(), TIMEOUT_MS);
  private Process process;
  private Jedis real;
  private Jedis operator;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    Files.write(
        directory.resolve("redis.conf"),
        List.of(
            "bind 127.0.0.1",
            "port " + port,
            "logfile log",
            "enable-debug-command local",
            "rdbcompression no",
            "loading-process-events-interval-bytes 1024"));
    process =
        new ProcessBuilder("redis-server", "redis.conf").directory(directory.toFile()).start();
    Await.that("Redis listens")
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> {
          try (var probe = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
            return probe.ping().equals("PONG");
          }
        });
    real = new Jedis("127.0.0.1", port, TIMEOUT_MS);
    operator = new Jedis("127.0.0.1", port, TIMEOUT_MS);
    real.functionLoad(LIBRARY);
    injected.functionLoad(LIBRARY);
  }

  @AfterEach
  void stop() throws InterruptedException {
    process.destroyForcibly().waitFor();
    List.of(injected, real, operator).forEach(Jedis::close);
  }

  @Test
  void readOnlyMatchesAReplica() {
    compare("MULTI; SET a 1");
    operator.replicaof("127.0.0.1", port); // A replica of itself never synchronizes.
    cluster.onRequest(request -> true).always().readOnly();
    compare("EXEC; " + COMMANDS);
  }

  @Test
  void outOfMemoryMatchesAFullRedis() {
    compare("MULTI; SET a 1");
    operator.configSet("maxmemory", "1");
    cluster.onRequest(request -> true).always().outOfMemory();
    // Redis 7.0 also rejects queued commands that need no memory. The fault follows Redis 8.
    compare("EXEC; " + COMMANDS.replace("MULTI; GET a; DEL a; EXEC; ", ""));
  }

  @Test
  void loadingMatchesARedisThatLoadsItsData() {
    compare("MULTI; SET a 1");
    reply(operator, "DEBUG POPULATE 20000 key 512");
    operator.configSet("key-load-delay", "3000");
    operator.getConnection().sendCommand(() -> SafeEncoder.encode("DEBUG"), "RELOAD");
    operator.getConnection().getMany(0); // Sends the command without waiting for its reply.
    try (var observer = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
      Await.until("Redis is loading", () -> observer.info("persistence").contains("\nloading:1"));
    }
    cluster.onRequest(request -> true).always().loading();
    compare("EXEC; " + COMMANDS);
  }

  @Test
  void noScriptMatchesARedisWithoutTheScript() {
    String hash = injected.scriptLoad("return 1");
    cluster.onAnyRequest().always().noScript();
    compare(
        "EVALSHA ? 0; EVALSHA_RO ? 0; MULTI; INCR a; EVALSHA ? 0; EXEC; EVAL return(2) 0"
            .replace("?", hash));
  }

  private void compare(String commands) {
    assertThat(replies(injected, commands)).containsExactlyElementsOf(replies(real, commands));
  }

  private static List<String> replies(Jedis redis, String commands) {
    return Stream.of(commands.split("; |\n"))
        .map(command -> command + " -> " + reply(redis, command))
        .toList();
  }

  private static String reply(Jedis redis, String command) {
    String[] words = command.split(" ", -1);
    try {
      Object reply =
          redis.sendCommand(
              () -> SafeEncoder.encode(words[0]), Arrays.copyOfRange(words, 1, words.length));
      return String.valueOf(SafeEncoder.encodeObject(reply));
    } catch (JedisDataException e) {
      return "-" + e.getMessage();
    }
  }
}
