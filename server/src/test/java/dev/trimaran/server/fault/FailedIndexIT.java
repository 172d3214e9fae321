package dev.trimaran.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server exits if it cannot write an index file, as it does if it cannot write its log. */
@Tag("slow")
class FailedIndexIT {

  private static final int SEGMENT_EVENTS = 65_536;

  @TempDir private Path directory;

  private static void fillOneSegment(String address) {
    List<ProposedEvent> events = new ArrayList<>();
    for (int i = 0; i < SEGMENT_EVENTS; i++) {
      events.add(
          new ProposedEvent(
              new UUID(1, i), "t", ContentType.BINARY, new byte[0], new byte[0], List.of()));
    }
    try (var client = RemoteEventLog.connect(address)) {
      var _ = client.append(Append.to("s-1", ExpectedRevision.ANY, events));
    }
  }

  @Test
  void theServerExitsAndLogsTheIndexFileThatItCannotWrite() throws Exception {
    String inTheWay = "events/index/00000000000000000000.idx";
    var spec =
        new ClusterSpec(TestProgram.server(), Set.of(Role.EVENTS), 1, 1, false, Await.TIMEOUT);
    try (var cluster = ClusterUnderTest.prepare(spec, directory)) {
      ClusterLayout layout = cluster.layout();
      Files.createDirectories(layout.dataDirectory(1).resolve(inTheWay).resolve("no file"));
      ServerProcess process = layout.server(1);
      cluster.launch(cluster.program(), 1);
      cluster.awaitProbe(Port.EVENTS, "/readyz");
      // An error can mean that the server has exited, or that it was too slow to reply.
      for (int attempt = 0; attempt < 5 && process.isAlive(); attempt++) {
        if (catchThrowable(() -> fillOneSegment(layout.address(1, Port.EVENTS))) == null) {
          break;
        }
      }
      assertThat(process.awaitExit(Duration.ofSeconds(60))).isEqualTo(1);
      assertThat(process.log().getLast())
          .contains("n1 has failed with a fatal error")
          .contains(inTheWay);
    }
  }
}
