package dev.trimaran.events.embedded.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.embedded.LogFixture;
import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.embedded.released.UnfinishedWork.Noted;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.testsupport.Archives;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An application continues with the log that {@link UnfinishedWork#main} wrote with release 0.8.0.
 * The log has the following data:
 *
 * <ul>
 *   <li>A deleted stream and a recreated stream, whose metadata was replaced after the deletion.
 *   <li>Two overdue deadlines, which wait for an event that the process manager could not read.
 *   <li>A stored rejection, which its process has failed to handle. All commands have run.
 *   <li>The record of a reset, at which a process was stuck in the middle of a step.
 * </ul>
 */
class ReleasedUnfinishedWorkIT {

  private static final String RELEASE = "c0412c9";
  private static final Instant AFTER_ALL_DEADLINES = Instant.parse("2300-01-01T00:00:00Z");

  @Test
  void continuesInPostgres() throws Exception {
    try (var fixture = new LogFixture(LogKind.POSTGRES)) {
      var database = fixture.pool(ReleasedDatabase.restore(RELEASE, "unfinished"));
      check(PostgresEventLog.builder(database).createSchema(false).open());
    }
  }

  @Test
  void continuesInAnEmbeddedStore(@TempDir Path directory) throws Exception {
    Archives.unpackReleased(RELEASE + "/unfinished", directory);
    check(EmbeddedEvents.start(directory.resolve("store")));
  }

  private static void check(EventLog log) {
    try (var store = EventStore.over(log, UnfinishedWork.EVENTS)) {
      checkDeletedStreams(store);
      checkWaitingDeadlines(store);
      checkStoredRejection(store);
      checkReset(store);
    }
  }

  private static void checkDeletedStreams(EventStore store) {
    assertThat(store.read("deleted")).isEmpty();
    assertThat(store.read("recreated")).containsExactly(new Noted(2));

    // Only the release's record of the deletion keeps the events hidden now.
    UnfinishedWork.writeMetadata(store.log(), "deleted", "{\"$tb\":0}");
    UnfinishedWork.writeMetadata(store.log(), "recreated", "{\"$tb\":0}");
    UnfinishedWork.append(store, "deleted", new Noted(3));
    assertThat(store.read("deleted")).containsExactly(new Noted(3));
    assertThat(store.read("recreated")).containsExactly(new Noted(2));
  }

  private static void checkWaitingDeadlines(EventStore store) {
    var admin = WorkerAdmin.processes(store.log());
    assertThat(admin.status("shop").stuck()).map(Stuck::key).containsExactly("stream:bank");

    var application = new UnfinishedWork(store, false);
    application.run(application.shop(), AFTER_ALL_DEADLINES);
    assertThat(application.calls).containsExactly("a paid", "b expired");
    assertThat(admin.status("shop").stuck()).isEmpty();
  }

  private static void checkStoredRejection(EventStore store) {
    WorkerAdmin.processes(store.log()).retry("rejections", "1");

    var application = new UnfinishedWork(store, false);
    application.run(application.desk("rejections"), AFTER_ALL_DEADLINES);
    assertThat(application.calls).containsExactly("unexpected was rejected: no funds");
  }

  private static void checkReset(EventStore store) {
    var application = new UnfinishedWork(store, false);
    application.run(application.desk("resets"), AFTER_ALL_DEADLINES);
    assertThat(application.calls).containsExactly("broken", "last");
  }
}
