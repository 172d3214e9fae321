package dev.trimaran.server.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.server.InProcessCluster;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The toolkit's indexes give correct results to users who may access only some streams. */
@SuppressWarnings("NullAway.Init") // JUnit calls start first.
@Tag("slow")
class ToolkitPermissionsTest {
  record Booked(String guest) {}

  record Count(int events) {}

  private static final JsonEvents EVENTS = JsonEvents.of(Booked.class);
  private static final Decider<Integer, Count, Booked> COUNTER =
      Decider.of(
          new Count(0),
          (events, count) -> Collections.nCopies(events, new Booked("")),
          (count, event) -> new Count(count.events() + 1));

  private static InProcessCluster servers;
  private static EventLog admin;
  private static EventLog ops;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    servers =
        new InProcessCluster(directory, 1, "--roles=events").startAll("--events-authentication=on");
    RemoteConfig config = RemoteConfig.of(servers.addresses(Port.EVENTS));
    admin = RemoteEventLog.connect(config.withLogin("admin", "changeit"));
    ops = RemoteEventLog.connect(config.withLogin("ops", "changeit"));
  }

  @AfterAll
  static void stop() throws Exception {
    ops.close();
    admin.close();
    servers.close();
  }

  private static void restrictToAdmins(String stream) {
    byte[] acl = "{\"$acl\":{\"$r\":\"$admins\",\"$w\":\"$admins\"}}".getBytes(UTF_8);
    var event =
        new ProposedEvent(
            UUID.randomUUID(), "$metadata", ContentType.JSON, acl, new byte[0], List.of());
    admin.append(Append.to("$$" + stream, ExpectedRevision.ANY, List.of(event)));
  }

  private static void book(String stream, String guest, int count) {
    EventStore.over(admin, EVENTS)
        .append(stream, ExpectedRevision.ANY, Collections.nCopies(count, new Booked(guest)));
  }

  private static int bookingsAfterARestart(EventLog log, String guest) {
    var store =
        EventStore.over(
            log,
            EVENTS.tagged(
                Booked.class,
                e -> e.guest().isEmpty() ? List.of() : List.of("guest:" + e.guest())));
    store.closeHandlers();
    return store.state(Query.tagged("guest:" + guest), COUNTER).events();
  }

  @Test
  void eachUserFindsTheLateTagsOfTheStreamsThatTheUserMayRead() {
    book("hall", "", 1_000);
    book("box", "ann", 1);
    book("hall", "", 30);
    book("balcony", "bob", 1);
    restrictToAdmins("box");
    assertThat(bookingsAfterARestart(ops, "ann")).isZero();
    assertThat(bookingsAfterARestart(admin, "ann")).isOne();

    restrictToAdmins("balcony");
    assertThat(bookingsAfterARestart(ops, "bob")).isZero();

    restrictToAdmins("handler::tags");
    book("hall", "eve", 1);
    assertThat(bookingsAfterARestart(ops, "eve")).isOne();
  }

  @Test
  void deduplicatesACommandAfterTruncationWithoutAccessToTheIndex() {
    restrictToAdmins("snapshot-ids-counter");
    var store =
        EventStore.over(ops, EVENTS).keeping(Snapshots.of(Count.class, SnapshotPolicy.EXPLICIT));
    UUID id = UUID.randomUUID();
    store.handle("counter", COUNTER, 300, id);
    assertThat(store.snapshot("counter", COUNTER)).isTrue();
    admin.truncate("counter", 299);
    assertThat(store.handle("counter", COUNTER, 300, id).events()).isEmpty();
    assertThat(store.handle("counter", COUNTER, 1, UUID.randomUUID()).state())
        .isEqualTo(new Count(301));
  }
}
