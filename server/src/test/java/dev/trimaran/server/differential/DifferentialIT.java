package dev.trimaran.server.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that Trimaran responds as etcd does. The system property {@code differential.operations}
 * sets the number of operations for each seed, and {@code differential.self} compares etcd with
 * etcd in every test. A failure message includes the seed.
 */
@Tag("soak")
class DifferentialIT {

  @TempDir static Path directory;

  private static final int OPERATIONS = Integer.getInteger("differential.operations", 900);
  private static final boolean SELF = Boolean.getBoolean("differential.self");

  @BeforeAll
  static void etcdIsHere() {
    TestProgram.assumeEtcd();
  }

  static LongStream seeds() {
    return Seeds.range(Soak.size(1, 8));
  }

  /** Checks that the comparison is deterministic: two etcd servers must not differ. */
  @Test
  @Tag("slow")
  void etcdDoesNotDifferFromItself() throws Exception {
    compare(Program.etcd(), 1, Seeds.first(), OPERATIONS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void oneNodeAnswersAsEtcdDoes(long seed) throws Exception {
    compare(ours(), 1, seed, OPERATIONS);
  }

  @Test
  @Tag("slow")
  void everyNodeOfAClusterRespondsAsEtcdDoes() throws Exception {
    compare(ours(), 3, Seeds.first(), OPERATIONS);
  }

  private static Program ours() {
    return SELF ? Program.etcd() : TestProgram.trimaran();
  }

  private static void compare(Program with, int nodes, long seed, int operations) throws Exception {
    try (var etcd = TestProgram.startHealthy(Program.etcd(), nodes, directory);
        var other = TestProgram.startHealthy(with, nodes, directory);
        var comparison = new Comparison(etcd, other)) {
      try {
        comparison.run(seed, operations);
      } catch (Difference difference) {
        String dead = etcd.crashReport() + other.crashReport();
        assertThat(dead).as(difference.getMessage()).isEmpty();
        throw difference;
      }
      assertThat(etcd.crashReport() + other.crashReport()).as("both live").isEmpty();
    }
  }
}
