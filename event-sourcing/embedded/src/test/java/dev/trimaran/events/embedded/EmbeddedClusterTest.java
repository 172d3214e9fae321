package dev.trimaran.events.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EmbeddedClusterTest {

  @TempDir Path directory;

  @Test
  void eachEventIsWrittenOnceWhileLeadersChange() throws Exception {
    try (EmbeddedCluster cluster = EmbeddedCluster.start(directory, 3);
        EventLog log = cluster.connect()) {
      for (int i = 0; i < 90; i++) {
        if (i % 30 == 15) {
          int leader = Await.that("a leader is elected").until(cluster::leader, node -> node >= 0);
          cluster.stop(leader);
          write(log, i);
          cluster.start(leader);
        } else {
          write(log, i);
        }
      }
      assertThat(log.read(Read.stream("s-1").upToDate()).events()).hasSize(90);
    }
  }

  private static void write(EventLog log, int revision) {
    var expected =
        revision == 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision - 1);
    var event =
        new ProposedEvent(
            UUID.randomUUID(),
            "Happened",
            ContentType.JSON,
            "{}".getBytes(UTF_8),
            new byte[0],
            List.of());
    assertThat(log.append(Append.to("s-1", expected, List.of(event))))
        .isInstanceOf(AppendResult.Written.class);
    // Acknowledged events must be readable from any node.
    assertThat(log.read(Read.stream("s-1")).last()).isEqualTo(revision);
  }
}
