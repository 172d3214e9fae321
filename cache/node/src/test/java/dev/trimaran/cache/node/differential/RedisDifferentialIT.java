package dev.trimaran.cache.node.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares a node with Redis, and checks that {@link RedisDifferential} detects a faulty server.
 */
final class RedisDifferentialIT {

  private static final List<String> FAMILIES =
      List.of(
          "string",
          "bits",
          "hyperloglog",
          "hash",
          "list",
          "set",
          "zset",
          "geo",
          "expiry",
          "script");
  private static final int COMMANDS = Soak.size(3_000, 30_000);
  private static final int COMMANDS_ALONE = Soak.size(400, 2_400);

  /** Streams seldom wait, and have more states to reach. */
  private static final int COMMANDS_ON_STREAMS = 10 * COMMANDS_ALONE;

  @TempDir Path directory;

  @BeforeAll
  static void redisIsInstalled() {
    RedisProcess.assumeInstalled();
  }

  private record Run(RedisDifferential.Result result, String report) {}

  private static Run run(
      InetSocketAddress left, InetSocketAddress right, int resp, List<String> families)
      throws IOException {
    return run(left, right, resp, families, COMMANDS);
  }

  private static Run run(
      InetSocketAddress left,
      InetSocketAddress right,
      int resp,
      List<String> families,
      int commands)
      throws IOException {
    ByteArrayOutputStream report = new ByteArrayOutputStream();
    RedisDifferential.Settings settings =
        new RedisDifferential.Settings(
            left, right, commands, Seeds.first(), resp, families, 5, true);
    RedisDifferential.Result result =
        RedisDifferential.run(settings, new PrintStream(report, true, StandardCharsets.UTF_8));
    return new Run(result, report.toString(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("soak")
  void ourNodeAnswersAsRedisDoes(int resp) throws IOException {
    try (RedisProcess redis = RedisProcess.start(directory);
        RunningCache node = RunningCache.startLikeRedis()) {
      Run run = run(redis.address(), node.address(), resp, FAMILIES);
      assertThat(run.result().found()).as(run.report()).isEmpty();
      assertThat(run.result().missing()).isEmpty();
      assertThat(run.result().commands()).isGreaterThanOrEqualTo(COMMANDS);
    }
  }

  /** These families mostly wait, so they run concurrently, each with its own servers. */
  @Test
  @Tag("soak")
  void everyOtherFamilyIsAnsweredAsRedisDoes() throws Exception {
    List<String> others =
        CommandGrammar.FAMILIES.stream().filter(family -> !FAMILIES.contains(family)).toList();
    Map<String, Future<Run>> runs = new TreeMap<>();
    try (ExecutorService side = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int resp : List.of(2, 3)) {
        others.forEach(
            family -> runs.put(family + " RESP" + resp, side.submit(() -> alone(family, resp))));
      }
    }
    Set<String> missing = new TreeSet<>();
    for (Map.Entry<String, Future<Run>> one : runs.entrySet()) {
      Run run = one.getValue().get();
      assertThat(run.result().found()).as(one.getKey() + run.report()).isEmpty();
      assertThat(run.result().commands()).isGreaterThanOrEqualTo(COMMANDS_ALONE);
      missing.addAll(run.result().missing());
    }
    assertThat(missing).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("slow")
  @Tag("soak")
  void recentCommandsAreAnsweredAsRedis8Does(int resp) throws IOException {
    RedisProcess.assumeInstalled(RedisProcess.Program.REDIS_8);
    try (RedisProcess redis = RedisProcess.start(RedisProcess.Program.REDIS_8, directory);
        RunningCache node = RunningCache.startLikeRedis()) {
      Run run = run(redis.address(), node.address(), resp, List.of(CommandGrammar.RECENT));
      assertThat(run.result().found()).as(run.report()).isEmpty();
      assertThat(run.result().missing()).isEmpty();
    }
  }

  private Run alone(String family, int resp) throws IOException {
    try (RedisProcess redis = RedisProcess.start(directory);
        RunningCache node = RunningCache.startLikeRedis()) {
      int commands = family.equals("stream") ? COMMANDS_ON_STREAMS : COMMANDS_ALONE;
      return run(redis.address(), node.address(), resp, List.of(family), commands);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("slow")
  @Tag("soak")
  void twoRedisServersDoNotDiffer(int resp) throws IOException {
    try (RedisProcess redis = RedisProcess.start(directory);
        RedisProcess other = RedisProcess.start(directory)) {
      assertThat(run(redis.address(), other.address(), resp, FAMILIES).report()).isEmpty();
    }
  }

  @Test
  void aFaultyCommandIsDetectedAndShrunkToAShortSequence() throws IOException {
    try (RedisProcess redis = RedisProcess.start(directory);
        RedisProcess other = RedisProcess.start(directory);
        MutantProxy mutant = new MutantProxy(other.address(), "\r\nINCRBY\r\n", "\r\nDECRBY\r\n")) {
      Run run = run(redis.address(), mutant.address(), 2, List.of("string"));
      assertThat(run.result().found()).isNotEmpty();
      assertThat(run.result().found().values())
          .allSatisfy(found -> assertThat(found.steps()).hasSizeLessThanOrEqualTo(3));
      assertThat(run.report()).contains("INCRBY");
    }
  }

  @Test
  void aSilentlyLostWriteIsDetected() throws IOException {
    try (RedisProcess redis = RedisProcess.start(directory);
        RedisProcess other = RedisProcess.start(directory);
        MutantProxy mutant =
            new MutantProxy(
                other.address(), "$4\r\nSADD\r\n$2\r\nt1\r\n", "$4\r\nSADD\r\n$2\r\nt9\r\n")) {
      Run run =
          run(
              redis.address(),
              mutant.address(),
              2,
              List.of("string", "bits", "hyperloglog", "hash", "list", "set", "zset", "expiry"));
      assertThat(run.result().found()).isNotEmpty();
      assertThat(run.report()).contains("SADD t1");
    }
  }

  @Test
  void everyExplainedDifferenceIsInTheReference() throws IOException {
    Set<String> ids = Set.copyOf(new ExpectedDifferences().ids());
    String reference = DifferencesPage.text();
    assertThat(ids).isNotEmpty().allSatisfy(id -> assertThat(reference).contains("| " + id + " |"));
  }
}
