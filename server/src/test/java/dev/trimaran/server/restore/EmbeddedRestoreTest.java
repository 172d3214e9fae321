package dev.trimaran.server.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.config.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application outgrows its embedded store, and moves its events to a cluster. */
@Tag("slow")
class EmbeddedRestoreTest {

  private static final int EVENTS = 200;

  @TempDir private Path directory = Path.of("");

  private static AppendResult append(EventLog log, int number) {
    ProposedEvent event =
        new ProposedEvent(
            new UUID(7, number),
            "Written",
            ContentType.JSON,
            ("{\"number\":" + number + "}").getBytes(UTF_8),
            new byte[] {'{', '}'},
            List.of("parity:" + number % 2));
    return log.append(Append.to("s-" + number % 5, ExpectedRevision.ANY, List.of(event)));
  }

  /** Returns the events as strings, because records that contain arrays cannot be compared. */
  private static List<String> all(EventLog log, Read read) {
    return log.read(read.upToDate()).events().stream().map(EmbeddedRestoreTest::text).toList();
  }

  private static String text(RecordedEvent event) {
    return String.join(
        " ",
        String.valueOf(event.position()),
        event.stream(),
        String.valueOf(event.revision()),
        event.created().toString(),
        event.id().toString(),
        event.type(),
        new String(event.event().data(), UTF_8),
        new String(event.event().metadata(), UTF_8),
        event.event().tags().toString());
  }

  @Test
  void restoresAnEmbeddedStoreIntoAWritableCluster() throws Exception {
    Path embedded = directory.resolve("embedded");
    InProcessCluster cluster =
        new InProcessCluster(directory.resolve("cluster"), 3, "--roles=events");
    Read everything = Read.matching(EventQuery.ALL);
    List<String> before;
    List<String> stream;
    try (EmbeddedEvents store = EmbeddedEvents.start(embedded)) {
      for (int i = 0; i < EVENTS; i++) {
        assertThat(append(store, i)).isInstanceOf(AppendResult.Written.class);
      }
      store.truncate("s-1", 10);
      before = all(store, everything);
      stream = all(store, Read.stream("s-1"));
      ServerConfig first = cluster.config(1);
      assertThatThrownBy(() -> EventRestore.run(first, embedded)).hasMessageContaining("in use");
    }
    assertThat(before).hasSizeGreaterThan(EVENTS - 20);
    for (ServerConfig config : cluster.configs()) {
      assertThat(EventRestore.run(config, embedded)).isGreaterThanOrEqualTo(EVENTS);
    }
    try (cluster) {
      cluster.startAll();
      for (int node = 1; node <= 3; node++) {
        var log =
            RemoteEventLog.over(
                List.of(cluster.channel(node, Port.EVENTS)), Duration.ofSeconds(30));
        assertThat(all(log, everything)).isEqualTo(before);
        assertThat(all(log, Read.stream("s-1"))).isEqualTo(stream);
        assertThat(append(log, EVENTS + 5 * node)).isInstanceOf(AppendResult.Written.class);
        before = all(log, everything);
      }
    }
    try (EmbeddedEvents store = EmbeddedEvents.start(embedded)) {
      assertThat(all(store, Read.stream("s-1"))).as("it was only read").isEqualTo(stream);
    }
  }
}
