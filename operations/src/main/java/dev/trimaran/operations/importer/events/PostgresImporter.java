package dev.trimaran.operations.importer.events;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.events.client.log.RecordedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.operations.importer.model.PostgresSource;
import dev.trimaran.operations.model.ProgressListener.Unit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Imports an event log from PostgreSQL, so that every event keeps its position.
 *
 * <pre>
 * position   0             1     ...  100   101        102
 * source                              a-0   (removed)  b-7
 * target     $user-admin   gap   ...  a-0   gap        b-7
 * </pre>
 *
 * <p>The length of the target's log is the only state. Whenever that length is not the expected
 * one, or the source has restarted, both sides are compared before the next write. A write needs no
 * atomic check of its position: another writer's event occupies a position for good, so detecting
 * it afterward loses nothing.
 */
public final class PostgresImporter {

  /** How long a new, secured target may take to store its configured passwords. */
  private static final Duration ACCOUNTS_TIMEOUT = Duration.ofSeconds(10);

  private final ImportJob job;
  private final PostgresLog source;
  private final PositionedTarget target;
  private final PrefixComparison comparison;
  private final ImportedErasures erasures;

  /** The incarnation of the source from which the target's events are known to come. */
  private String incarnation = "";

  /** The position of the target's next event. */
  private long next;

  private PostgresImporter(ImportJob job, PostgresLog source, StoreClient store) {
    this.job = job;
    this.source = source;
    this.target = new PositionedTarget(store);
    this.erasures = new ImportedErasures(store, job.target().config().get().timeout());
    this.comparison = new PrefixComparison(source, target);
  }

  /** Starts or resumes the import, and returns after the cutover. */
  public static ImportReport run(PostgresSource database, ImportJob job) {
    if (job.hasStateFile()) {
      throw ImportJob.inapplicable("--state", "it resumes at the end of the target's log");
    }
    if (job.overwrites() || job.skipsUnsupported()) {
      throw ImportJob.inapplicable(
          job.overwrites() ? "--overwrite" : "--skip-unsupported",
          "every event must keep its position");
    }
    try (var source = new PostgresLog(database, job);
        var target = StoreClient.target(job)) {
      return new PostgresImporter(job, source, target).run();
    }
  }

  private ImportReport run() {
    incarnation = source.head().incarnation();
    long scavenged = source.lastScavenge();
    awaitAccounts();
    synchronize();
    long before = comparison.events();
    if (next > PostgresEventLog.FIRST_POSITION) {
      job.progress().note("resuming at position " + next);
    }
    PostgresLog.Head head = catchUp();
    if (job.follows() && !head.isReadOnly()) {
      job.progress()
          .note(
              "following changes; to cut over, stop the application and then execute: "
                  + source.cutoverSql());
    }
    for (boolean isLast = !job.follows(); !isLast && !head.isReadOnly(); ) {
      job.progress().status("following: " + comparison.events() + " events imported");
      isLast = job.awaitCutover(EventImporter.POLL_INTERVAL);
      head = catchUp();
    }
    if (source.lastScavenge() != scavenged) {
      // A scavenge may have erased events that were already compared.
      comparison.restart();
      synchronize();
    }
    return report(Math.max(0, comparison.events() - before));
  }

  /**
   * A new store accepts a configured password slightly before it writes the account to its log.
   * That write must not fall into the import.
   */
  private void awaitAccounts() {
    Credentials login = job.target().config().get().credentials();
    if (login.hasLogin() && !login.password().equals("changeit")) {
      target.awaitFirstEvent(ACCOUNTS_TIMEOUT);
    }
  }

  /** Copies and compares the events that the source has now, and returns that state. */
  private PostgresLog.Head catchUp() {
    while (true) {
      PostgresLog.Head head = source.head();
      if (!head.incarnation().equals(incarnation)) {
        incarnation = head.incarnation();
        comparison.restart();
      }
      synchronize();
      if (next < head.end()) {
        erasures.checkMasterKey(source);
      }
      if (copy(head.end())) {
        synchronize();
        if (next >= head.end() && source.head().incarnation().equals(incarnation)) {
          return head;
        }
      }
    }
  }

  /** Finds the end of the target's log, and verifies all events before it. */
  private void synchronize() {
    long end = target.end();
    if (end < next) {
      comparison.restart();
    }
    comparison.advanceTo(end, done -> job.progress().count("comparing", done, end, Unit.EVENTS));
    if (end > source.head().end()) {
      throw PositionedTarget.diverged("the target's log is longer than the source's");
    }
    next = end;
  }

  /** Copies the positions below {@code end}. Returns false if the target has changed meanwhile. */
  private boolean copy(long end) {
    var events = new PositionPage.Cursor(from -> source.read(from, true));
    while (next < end) {
      List<RecordedEvent> batch = nextBatch(events, end);
      erasures.repeat(batch.getFirst());
      if (!target.write(batch)) {
        if (target.end() == next) {
          throw PositionedTarget.diverged(
              "the target already has the revision of an event at or after position " + next);
        }
        return false;
      }
      next += batch.size();
      job.progress().count("copying", next, end, Unit.EVENTS);
    }
    return true;
  }

  private List<RecordedEvent> nextBatch(PositionPage.Cursor events, long end) {
    List<RecordedEvent> batch = new ArrayList<>();
    long bytes = 0;
    for (long at = next; at < end && batch.size() < EventCopier.BATCH_EVENTS; at++) {
      RecordedEvent event = events.atOrAfter(at);
      if (event == null || event.getPosition() > at) {
        // The time of the following event keeps the log's times in order.
        event = PositionedTarget.filler(at, event == null ? 0 : event.getCreated());
      }
      bytes += event.getSerializedSize();
      if ((bytes > EventCopier.BATCH_BYTES || ImportedErasures.isForget(event))
          && !batch.isEmpty()) {
        break;
      }
      batch.add(event);
    }
    return batch;
  }

  private ImportReport report(long written) {
    var report = new ImportReport();
    report.count("events_written", written);
    report.compared("events", comparison.events());
    // In this order, an append that commits between the two checks is seen by the second.
    boolean hasOpenAppend = source.hasOpenAppend();
    PostgresLog.Head head = source.head();
    if (head.end() != next) {
      report.difference("position " + next, "the source has been written to since the copy");
    } else if (hasOpenAppend && !head.isReadOnly()) {
      report.difference(
          "position " + next, "a transaction in the source has not committed its append yet");
    }
    if (!head.isReadOnly()) {
      report.note(
          "the source still accepts writes; before you use the target, execute "
              + source.cutoverSql()
              + " and run this command again");
    } else if (comparison.needsScavenge && head.end() == next) {
      erasures.scavenge(comparison.staleSnapshots);
      report.note(
          "the source was scavenged during the import, so a scavenge of the target has been started;"
              + " it skips the current log file, so run trimaran stream scavenge again later");
    }
    return report;
  }
}
