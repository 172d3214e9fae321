package dev.trimaran.server.released;

import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.events.EventServer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays a log that was written under an earlier idempotency rule. The build of commit 94553e1
 * treated any append of known event IDs as a duplicate. It wrote five of these ten appends:
 *
 * <pre>
 *   a  no stream  1 2     written
 *   a  1          3       written
 *   a  2          1       duplicate
 *   a  2          1 2     duplicate
 *   a  2          2 9     rejected
 *   a  7          3       duplicate
 *   b  any        1       written
 *   b  0          1       duplicate
 *   a  2          4       written
 *   b  0          5       written
 * </pre>
 */
class ReleasedRulesTest {

  @TempDir private Path directory = Path.of("");

  private static ProposedEvent event(int id) {
    byte[] data = ("{\"n\":" + id + "}").getBytes(UTF_8);
    var uuid = new UUID(0x4000L, 0x8000000000000000L | id);
    return new ProposedEvent(uuid, "Happened", ContentType.JSON, data, new byte[0], List.of());
  }

  private static List<String> all(EventLog log) {
    return log.read(Read.matching(EventQuery.ALL).upToDate()).events().stream()
        .map(event ->
            event.position()
                + " "
                + event.stream()
                + "@"
                + event.revision()
                + " #"
                + (event.id().getLeastSignificantBits() & 0xff))
        .toList();
  }

  @Test
  @Tag("slow")
  void replayUsesTheOldIdempotencyRuleAndNewAppendsUseTheNewRule() throws Exception {
    Path data = ReleasedData.unpack("repetitions.zip", directory).path("data");
    ServerConfig config = single(data, "--roles=events", "--initial-cluster=n1=127.0.0.1:2380");
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      try (var log = RemoteEventLog.connect(server.address().toString())) {
        assertThat(all(log))
            .containsExactly(
                "0 a@0 #1", "1 a@1 #2", "2 a@2 #3", "3 b@0 #1", "4 a@3 #4", "5 b@1 #5");
        var again = Append.to("a", ExpectedRevision.exactly(3), List.of(event(1)));
        assertThat(log.append(again)).isEqualTo(new AppendResult.Written(List.of(4L), 6, false));
        assertThat(log.append(again)).isEqualTo(new AppendResult.Written(List.of(4L), 6, true));
        assertThat(all(log)).hasSize(7).endsWith("6 a@4 #1");
      }
    }
  }
}
