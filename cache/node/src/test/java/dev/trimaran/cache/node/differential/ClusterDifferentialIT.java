package dev.trimaran.cache.node.differential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.node.cluster.RunningCluster;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every node of an unsharded cluster replies like Redis, and the replica matches the primary. */
@Tag("soak")
final class ClusterDifferentialIT {

  private static final int COMMANDS = Soak.size(3_000, 30_000);
  private static final long SEED = Seeds.first();
  private static final List<String> OF_VALUES =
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
          "script",
          "stream",
          "sort");

  @TempDir Path directory;

  private static int withoutData(RunningCluster cluster) {
    return 6 - cluster.row("").inSync().stream().mapToInt(RunningCluster::number).sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aNodeWithoutDataAnswersAsRedisDoes(int resp) throws IOException {
    RedisProcess.assumeInstalled();
    try (RedisProcess redis = RedisProcess.start(directory);
        RunningCluster cluster = RunningCluster.start(1)) {
      ByteArrayOutputStream report = new ByteArrayOutputStream();
      RedisDifferential.Result result =
          RedisDifferential.run(
              new RedisDifferential.Settings(
                  redis.address(),
                  cluster.plain(withoutData(cluster)),
                  COMMANDS,
                  SEED,
                  resp,
                  OF_VALUES,
                  5,
                  true),
              new PrintStream(report, true, UTF_8));
      assertThat(result.found()).as(report.toString(UTF_8)).isEmpty();
      assertThat(result.missing()).isEmpty();
      assertThat(result.commands()).isGreaterThanOrEqualTo(COMMANDS);
    }
  }

  /** QUORUM reads make the replica compare its key versions with the primary's. */
  @Test
  @Tag("slow")
  void theReplicaMatchesThePrimaryAfterRandomCommands() throws IOException {
    Sequences sequences =
        new Sequences(
            Stream.concat(OF_VALUES.stream(), Stream.of("keys", CommandGrammar.RECENT)).toList());
    try (RunningCluster cluster = RunningCluster.start(1)) {
      Row row = cluster.row("");
      int copyNumber = 6 - withoutData(cluster) - RunningCluster.number(row.primary());
      try (RespConnection primary =
              new RespConnection(cluster.plain(RunningCluster.number(row.primary())));
          RespConnection copy = new RespConnection(cluster.plain(copyNumber))) {
        primary.call("CLIENT", "CONSISTENCY", "WRITE", "ALL", "READ", "QUORUM");
        for (long seed = SEED; seed < SEED + COMMANDS / 100; seed++) {
          for (Step step : sequences.sequence(seed)) {
            if (!step.dialogue()) {
              step.commands().forEach(command -> primary.request(command.words()));
              primary.flush();
              step.commands().forEach(_ -> primary.read());
            }
          }
          assertSameDigest(primary, copy, seed);
        }
      }
      assertThat(cluster.sum("ring_failed_effects_total")).isZero();
      assertThat(cluster.sum("ring_read_repairs_total")).isZero();
      assertThat(cluster.sum("ring_differences_total")).isZero();
    }
  }

  /** A key may expire between the two requests. */
  private static void assertSameDigest(RespConnection primary, RespConnection replica, long seed) {
    Await.asserted(() ->
        assertThat(replica.call("DEBUG", "DIGEST").string())
            .as("after the sequence of seed %d", seed)
            .matches("[0-9a-f]{40}")
            .isEqualTo(primary.call("DEBUG", "DIGEST").string()));
  }
}
