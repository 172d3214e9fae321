package dev.trimaran.cache.node;

import static dev.trimaran.cache.node.SequentialCache.ABSENT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.execution.Inside;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import dev.trimaran.testsupport.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.params.SetParams;

/**
 * Checks with Lincheck's stress mode that a complete embedded cache is linearizable while a Redis
 * client writes to it through its port.
 */
@Tag("slow")
@Tag("soak")
final class EmbeddedLincheckTest {

  /** Lincheck installs an agent that instruments classes, so it must not share a JVM with tests. */
  @Test
  @Timeout(600)
  void readsAndWritesAreLinearizable(@TempDir Path directory) throws Exception {
    List<String> command = new ArrayList<>(ChildJvm.java(Operations.class.getName(), "512m"));
    command.add(Integer.toString(Soak.size(15, 40)));
    Path log = directory.resolve("lincheck.log");
    Process child =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(child.waitFor()).as(Files.readString(log)).isZero();
    } finally {
      child.destroyForcibly();
    }
  }

  private static void check(EmbeddedFixture fixture, int scenarios) {
    // With LRU and a manual clock, a read changes no access statistics and is therefore optimistic.
    fixture.port.configSet("maxmemory-policy", "allkeys-lru");
    // A read takes far less time than a request, so the two would rarely overlap without a delay.
    fixture.onClockRead =
        () -> Await.pause(Duration.ofNanos(ThreadLocalRandom.current().nextLong(100_000)));

    options(scenarios, 2, 6).actorsBefore(2).check(Operations.class);
    options(scenarios / 3, 3, 2).actorsBefore(0).check(Loads.class);
  }

  private static StressOptions options(int scenarios, int threads, int actorsPerThread) {
    return new StressOptions()
        .sequentialSpecification(SequentialCache.class)
        .threads(threads)
        .actorsPerThread(actorsPerThread)
        .actorsAfter(1)
        .iterations(scenarios)
        .invocationsPerIteration(15)
        .minimizeFailedScenario(false);
  }

  /**
   * Concurrent loads of missing keys agree on one value. There are no other writes, because a write
   * makes a concurrent load return its value without storing it.
   */
  @Param(name = "key", gen = IntGen.class, conf = "2:3")
  @Param(name = "value", gen = IntGen.class, conf = "1:9")
  public static final class Loads {
    private final Cache<String, String> cache = Operations.fixture.cache;

    public Loads() {
      cache.clear();
    }

    @Operation
    public String get(@Param(name = "key") int key) {
      return cache.get("" + key).orElse(ABSENT);
    }

    @Operation
    public String getOrLoad(@Param(name = "key") int key, @Param(name = "value") int value) {
      return cache.getOrLoad("" + key, _ -> "" + value);
    }

    @Operation
    public String getOrRefresh(@Param(name = "key") int key, @Param(name = "value") int value) {
      return cache.getOrRefresh("" + key, Duration.ofHours(1), Duration.ofDays(1), _ -> "" + value);
    }
  }

  /** Lincheck creates an instance for each run of a scenario. */
  @Param(name = "key", gen = IntGen.class, conf = "0:1")
  @Param(name = "value", gen = IntGen.class, conf = "1:9")
  public static final class Operations {

    /** The operations that share the one Redis connection. */
    private static final String PORT = "port";

    private static final EmbeddedFixture fixture = new EmbeddedFixture(CacheSettings.ofStrings());

    private final long expiryMs = fixture.nowMs + 500;

    public Operations() {
      fixture.port.flushAll();
      fixture.port.mset("0", "0", "1", "0");
    }

    /** Checks the number of random scenarios that the argument specifies. */
    public static void main(String[] args) {
      try (fixture) {
        check(fixture, Integer.parseInt(args[0]));
      }
    }

    @Operation
    public String get(@Param(name = "key") int key) {
      return fixture.cache.get("" + key).orElse(ABSENT);
    }

    @Operation
    public String getBoth() {
      Map<String, String> found = fixture.cache.getAll(List.of("0", "1"));
      return found.getOrDefault("0", ABSENT) + " " + found.getOrDefault("1", ABSENT);
    }

    @Operation
    public boolean contains(@Param(name = "key") int key) {
      return fixture.cache.contains("" + key);
    }

    @Operation
    public void put(@Param(name = "key") int key, @Param(name = "value") int value) {
      fixture.cache.put("" + key, "" + value);
    }

    @Operation
    public boolean putIfAbsent(@Param(name = "key") int key, @Param(name = "value") int value) {
      return fixture.cache.putIfAbsent("" + key, "" + value);
    }

    @Operation
    public void putBoth(@Param(name = "value") int value) {
      fixture.cache.putAll(Map.of("0", "" + value, "1", "" + value), Duration.ofDays(1));
    }

    @Operation
    public boolean remove(@Param(name = "key") int key) {
      return fixture.cache.remove("" + key);
    }

    @Operation
    public boolean extendTtl(@Param(name = "key") int key) {
      return fixture.cache.expire("" + key, Duration.ofDays(1));
    }

    @Operation
    public String compute(@Param(name = "key") int key, @Param(name = "value") int value) {
      return fixture
          .cache
          .compute("" + key, old -> Optional.of(old.orElse("") + value))
          .orElseThrow();
    }

    @Operation
    public void clear() {
      fixture.cache.clear();
    }

    @Operation(nonParallelGroup = PORT)
    public String getThroughPort(@Param(name = "key") int key) {
      return Objects.requireNonNullElse(fixture.port.get("" + key), ABSENT);
    }

    @Operation(nonParallelGroup = PORT)
    public void set(@Param(name = "key") int key, @Param(name = "value") int value) {
      fixture.port.set("" + key, "" + value);
    }

    @Operation(nonParallelGroup = PORT)
    public void setWithTtl(@Param(name = "key") int key, @Param(name = "value") int value) {
      fixture.port.set("" + key, "" + value, SetParams.setParams().pxAt(expiryMs));
    }

    @Operation(nonParallelGroup = PORT)
    public void append(@Param(name = "key") int key, @Param(name = "value") int value) {
      fixture.port.append("" + key, "" + value);
    }

    @Operation(nonParallelGroup = PORT)
    public void setRange(@Param(name = "key") int key, @Param(name = "value") int value) {
      fixture.port.setrange("" + key, 0, "" + value);
    }

    @Operation(nonParallelGroup = PORT)
    public void transaction(@Param(name = "value") int value) {
      try (Transaction transaction = fixture.port.multi()) {
        transaction.mset("0", "intermediate", "1", "intermediate");
        // Reading the clock delays the event loop.
        transaction.sendCommand(Protocol.Command.TIME, new String[0]);
        transaction.mset("0", "" + value, "1", "" + value);
        transaction.exec();
      }
    }

    @Operation(nonParallelGroup = PORT)
    public void script(@Param(name = "value") int value) {
      fixture.port.eval(
          """
          redis.call('MSET', '0', 'intermediate', '1', 'intermediate')
          redis.call('TIME')
          redis.call('MSET', '0', ARGV[1], '1', ARGV[1])
          """,
          0,
          "" + value);
    }

    @Operation(nonParallelGroup = PORT)
    public void rename(@Param(name = "key") int key) {
      fixture.port.eval("redis.pcall('RENAME', ARGV[1], ARGV[2])", 0, "" + key, "" + (1 - key));
    }

    @Operation(nonParallelGroup = PORT)
    public void swapDatabases() {
      fixture.port.swapDB(0, 1);
    }

    @Operation(nonParallelGroup = PORT)
    public void flush() {
      fixture.port.flushAll();
    }

    /** Lowers the memory limit for one write, which evicts every key and then fails. */
    @Operation(nonParallelGroup = PORT)
    public void evictAll() {
      try (Inside client = fixture.node.inside()) {
        client
            .ask(
                request("CONFIG SET maxmemory 1"),
                request("SET x x"),
                request("CONFIG SET maxmemory 0"))
            .join();
      }
    }

    @Operation(nonParallelGroup = PORT)
    public void resizeIndex() {
      fixture.port.eval(
          """
          for i = 2, 40 do redis.call('SET', i, i) end
          for i = 2, 40 do redis.call('DEL', i) end
          """);
    }

    /** Runs between the port's requests, each of which uses the time at which it started. */
    @Operation(nonParallelGroup = PORT)
    public void passExpiryTime() {
      fixture.nowMs = expiryMs + 500;
    }

    private static Arguments request(String line) {
      return Arguments.of(
          Arrays.stream(line.split(" "))
              .map(word -> word.getBytes(US_ASCII))
              .toArray(byte[][]::new));
    }
  }
}
