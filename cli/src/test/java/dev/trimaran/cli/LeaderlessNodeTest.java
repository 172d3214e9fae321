package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without a leader rejects all plain frames, so some subcommands must not use them. */
@Tag("slow")
class LeaderlessNodeTest {

  @Test
  void servesItsStatusAndSerializableReads(@TempDir Path directory) throws IOException {
    try (var cluster = InProcessCluster.keyValueStore(directory, 2)) {
      cluster.attempt("kv put color red --timeout 30").success();
      cluster.stopLastNode();
      Await.until(
          "the node knows no leader",
          () -> cluster.attempt("status").out().contains("etcdserver: no leader"));

      assertThat(cluster.attempt("status").err())
          .containsPattern("127.0.0.1:\\d+: Connection refused\n");
      assertThat(cluster.attempt("kv get color --serializable").success())
          .isEqualTo("color\nred\n");
      cluster
          .attempt("kv put color blue --timeout 2")
          .assertFails(1, "none of them knows a leader");
    }
  }
}
