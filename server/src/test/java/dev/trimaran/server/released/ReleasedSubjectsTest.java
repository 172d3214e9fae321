package dev.trimaran.server.released;

import static dev.trimaran.server.InProcessCluster.startReady;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.events.EventServer;
import dev.trimaran.server.restore.EventRestore;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The formats of release 0.2.0 that {@link ReleasedClusterTest} does not cover: keys of subjects,
 * their export, a backup and the tables of a read model. One node of that release wrote them, in
 * the layout of {@link ReleasedData}. It had seven accounts, and the subjects ann and bob; bob's
 * key was then erased.
 */
@Tag("slow")
class ReleasedSubjectsTest {

  private static final String ARCHIVE = "6d71989-subjects.zip";

  @TempDir private Path directory = Path.of("");

  @Test
  void readsSubjectKeysAndAReadModelFromAnEarlierRelease() throws Exception {
    ReleasedData released = ReleasedData.unpack(ARCHIVE, directory);
    ServerConfig config = released.config(released.path("data"));
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      assertOnlyAnnIsReadable(server);
      assertThat(ReleasedDataTest.balancesAfterADeposit(released, server))
          .containsExactly("a0 10", "a1 11", "a2 12", "a3 13", "a4 14", "a5 15", "a6 1016");
    }
  }

  @Test
  void restoresABackupAndExportedKeysFromAnEarlierRelease() throws Exception {
    ReleasedData released = ReleasedData.unpack(ARCHIVE, directory);
    ServerConfig config = released.config(directory.resolve("restored"));
    EventRestore.run(config, released.path("backup"));
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      ManagedChannel channel = ReleasedDataTest.channel(server.address().port());
      assertThat(ReleasedDataTest.imported(channel, released.path("keys.bin"))).isEqualTo(1);
      channel.shutdownNow();
      assertOnlyAnnIsReadable(server);
    }
  }

  private static void assertOnlyAnnIsReadable(EventServer server) {
    try (var log = RemoteEventLog.connect(server.address().toString())) {
      assertThat(log.read(Read.matching(EventQuery.ALL).upToDate()).events())
          .map(event -> event.stream() + " " + new String(event.event().data(), UTF_8))
          .hasSize(16)
          .startsWith("account-0 {\"account\":\"a0\"}")
          .endsWith("person-ann {\"name\":\"ann\"}", "person-bob ");
    }
  }
}
