package dev.trimaran.chaos.process.overload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks must be able to fail. No server is started. */
class OverloadChecksTest {

  @TempDir private Path directory;
  private ClusterUnderTest cluster;

  /** Rejects the number 1, acknowledges the number 2, and stores neither. */
  private record LossyStore(String name) implements Store {

    @Override
    public List<Shape> shapes() {
      return List.of();
    }

    @Override
    public void stall(Burst burst) {}

    @Override
    public void fill(Retries retries) {}

    @Override
    public long countMissingFill(Node node) {
      return 7;
    }

    @Override
    public void write(Node node, int number) throws IOException {
      if (number == 1) {
        throw new LimitException("full");
      }
    }

    @Override
    public BitSet read(Node node, int limit) {
      var numbers = new BitSet();
      numbers.set(0, limit);
      numbers.clear(1, 3);
      return numbers;
    }

    @Override
    public void writeLarge(Node node) {}
  }

  @BeforeEach
  void prepare() throws IOException {
    cluster = ClusterUnderTest.prepare(ClusterSpec.of(Program.etcd(), 1), directory);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void onlyAcknowledgedWritesAreReportedAsLost() throws InterruptedException {
    var writer =
        new CheckedWriter(
            new LossyStore("lossy"), new Retries(cluster.members(), Duration.ZERO), Duration.ZERO);
    writer.start();
    Await.until("three writes are acknowledged", () -> writer.acknowledged() >= 3);
    writer.stop();

    assertThat(writer.checkNodes().violations())
        .containsExactly(
            "n1 has lost 1 acknowledged writes, starting with number 2",
            "n1 has lost 7 items of the initial data");
  }

  @Test
  void anExitAndALoggedMemoryErrorAreViolations() throws IOException {
    Files.writeString(cluster.directory().resolve("n1.log"), "OutOfDirectMemoryError");

    assertThat(new NodeMonitor(cluster.members().getFirst(), 0).violations())
        .satisfiesExactly(
            first -> assertThat(first).startsWith("n1 ran out of memory"),
            second -> assertThat(second).startsWith("n1 exited"));
  }
}
