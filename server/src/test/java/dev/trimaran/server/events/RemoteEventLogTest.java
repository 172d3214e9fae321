package dev.trimaran.server.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.server.InProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the toolkit's remote client with network failures, node restarts and permissions. */
class RemoteEventLogTest {

  @TempDir Path directory;

  private static ProposedEvent event(String type, String... tags) {
    return new ProposedEvent(
        UUID.randomUUID(),
        type,
        ContentType.JSON,
        "{}".getBytes(UTF_8),
        new byte[0],
        List.of(tags));
  }

  private static Append to(String stream, ProposedEvent... events) {
    return Append.to(stream, ExpectedRevision.ANY, List.of(events));
  }

  @Test
  @Tag("slow")
  void appendsAndReadsItsOwnWritesAcrossARollingRestart() throws Exception {
    try (InProcessCluster servers =
            new InProcessCluster(directory, 3, "--roles=events").startAll();
        var log = RemoteEventLog.connect(servers.addresses(Port.EVENTS))) {
      for (int node = 0; node < 3; node++) {
        for (int i = 0; i < 20; i++) {
          int number = node * 20 + i;
          var expected =
              number == 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(number - 1);
          assertThat(log.append(Append.to("s-1", expected, List.of(event("Happened")))))
              .isInstanceOf(AppendResult.Written.class);
          // Even without upToDate(), a read must see this client's own writes.
          assertThat(log.read(Read.stream("s-1")).last()).isEqualTo(number);
        }
        servers.stop(node + 1);
        servers.start(node + 1);
      }
      Page all = log.read(Read.matching(EventQuery.ALL).upToDate());
      assertThat(all.events().stream().map(RecordedEvent::revision))
          .isEqualTo(LongStream.range(0, 60).boxed().toList());
    }
  }

  /**
   * The result is the same whether the deadline passes before or after the connection is refused.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 300})
  void reportsThatAnUnsentWriteHadNoEffect(int timeoutMs) throws Exception {
    String nobody = "127.0.0.1:" + FreePorts.pick();
    RemoteConfig config = RemoteConfig.of(nobody).withTimeout(Duration.ofMillis(timeoutMs));
    try (var log = RemoteEventLog.connect(config)) {
      EventLogException failure =
          catchThrowableOfType(
              EventLogException.class, () -> log.append(to("s-1", event("Happened"))));
      assertThat(failure.kind()).isEqualTo(EventLogException.Kind.UNAVAILABLE);
      assertThat(failure).hasMessageContaining("the request had no effect: try again later");
    }
  }

  @Test
  @Tag("slow")
  void returnsOnlyTheEventsThatTheUserMayRead() throws Exception {
    try (InProcessCluster servers =
        new InProcessCluster(directory, 1, "--roles=events")
            .startAll("--events-authentication=on")) {
      RemoteConfig config = RemoteConfig.of(servers.addresses(Port.EVENTS));
      try (var nobody = RemoteEventLog.connect(config);
          var wrong = RemoteEventLog.connect(config.withLogin("admin", "wrong"));
          var admin = RemoteEventLog.connect(config.withLogin("admin", "changeit"));
          var ops = RemoteEventLog.connect(config.withLogin("ops", "changeit"))) {
        admin.append(to("secret-1", event("Happened", "a:1")));
        admin.append(to("open-1", event("Happened", "a:1")));
        var rights =
            new ProposedEvent(
                UUID.randomUUID(),
                "$metadata",
                ContentType.JSON,
                "{\"$acl\":{\"$r\":\"$admins\",\"$w\":\"$admins\"}}".getBytes(UTF_8),
                new byte[0],
                List.of());
        admin.append(to("$$secret-1", rights));
        Read tagged = Read.matching(tagged("a:1")).upToDate();
        assertThat(admin.read(tagged).events()).hasSize(2);
        assertThat(ops.read(tagged).events().stream().map(RecordedEvent::stream))
            .containsExactly("open-1");
        assertDenied(() -> ops.read(Read.stream("secret-1")));
        assertDenied(() -> ops.append(to("secret-1", event("Happened"))));
        var guard = new StreamAppend("secret-1", ExpectedRevision.NO_STREAM, List.of());
        assertDenied(() -> ops.append(new Append(List.of(guard), null)));
        var running = ProjectionReport.State.RUNNING;
        admin.append(to("$$projection-secret", rights));
        ops.report(new ProjectionReport("open", running, 1, 0));
        assertDenied(() -> ops.report(new ProjectionReport("secret", running, 1, 0)));
        assertDenied(() -> nobody.report(new ProjectionReport("open", running, 1, 0)));
        assertDenied(() -> nobody.read(tagged));
        assertDenied(() -> wrong.read(tagged));
        // An event that the user may not read can still violate an append condition.
        var condition = new AppendCondition(tagged("a:1"), -1);
        var write = new StreamAppend("open-1", ExpectedRevision.ANY, List.of(event("Happened")));
        assertThat(ops.append(new Append(List.of(write), condition)))
            .isInstanceOf(AppendResult.ConditionFailed.class);
      }
    }
  }

  private static EventQuery tagged(String tag) {
    return new EventQuery(List.of(new EventQuery.Item(List.of(), List.of(tag))));
  }

  private static void assertDenied(Runnable call) {
    EventLogException failure = catchThrowableOfType(EventLogException.class, call::run);
    assertThat(failure.kind()).isEqualTo(EventLogException.Kind.DENIED);
  }
}
