package dev.trimaran.operations.importer.events;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.job.SourceGuard;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.operations.model.ProgressListener.Unit;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * The steps of an import from KurrentDB, and of {@code --translate}.
 *
 * <p>The source's URL may contain the parameters {@code tls}, {@code tlsCaFile}, {@code
 * userCertFile} and {@code userKeyFile}. The import reads from the source's leader, holds a few
 * pages of events at a time, and keeps nothing for each stream. It adds one progress event to the
 * target for each batch of up to 500 events. It retries failed requests for a minute, and stops if
 * the source lacks the last event that was read, for example because the source has been restored
 * from a backup.
 */
public final class EventImporter {

  /** How long {@code --follow} waits between reads once it has caught up. */
  static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** How many of the source's newest events are searched for the target's newest event. */
  private static final int SAME_STORE_WINDOW = 256;

  private final ImportJob job;
  private final ImportReport report = new ImportReport();
  private final Unsupported unsupported;

  public EventImporter(ImportJob job) {
    this.job = job;
    this.unsupported = new Unsupported(job.skipsUnsupported(), report);
    if (job.hasStateFile()) {
      throw ImportJob.inapplicable(
          "--state", "its progress is stored in the target's stream " + ProgressMarker.STREAM);
    }
    List<String> targets = job.target().config().get().addresses();
    if (!Collections.disjoint(targets, job.source().config().addresses())) {
      throw job.sameServer();
    }
  }

  public ImportReport run() {
    try (var source = StoreClient.source(job);
        var target = StoreClient.target(job)) {
      copy(source, target, begin(source, target));
    }
    return report;
  }

  /** Makes the checks that precede the first write. */
  private SourceGuard begin(StoreClient source, StoreClient target) {
    List<LogEvent> newest = target.newest(1);
    List<LogEvent> sourceNewest = source.newest(SAME_STORE_WINDOW);
    if (!Collections.disjoint(newest, sourceNewest)) {
      throw job.sameServer(); // One store was reached under two addresses.
    }
    Optional<ProgressMarker> marker = target.last(ProgressMarker.STREAM).map(ProgressMarker::of);
    var guard =
        SourceGuard.of(
            job,
            marker
                .map(last -> EventHistory.mark(last.end(), last.endId(), last.source()))
                .orElse(""));
    guard.check(new EventHistory(source, job.source().toString(), null));
    if (marker.isPresent()) {
      job.progress()
          .note(
              "resuming after "
                  + marker.get().total()
                  + " events, at the source's position "
                  + marker.get().end());
    } else if (!job.overwrites() && hasData(target)) {
      throw TrimaranException.wrongState(
          "TARGET_NOT_EMPTY",
          "the target's event store already has data, so nothing was imported",
          "import into an empty event store, or add --overwrite to add the source's streams to it");
    }
    return guard;
  }

  /** A new event store already contains internal events, such as those of the user admin. */
  private static boolean hasData(StoreClient target) {
    var cursor = new LogCursor(target, LogPosition.START);
    for (LogEvent event = cursor.peek(); event != null; event = cursor.peek()) {
      if (SystemStreams.isCopied(event.stream())) {
        return true;
      }
      cursor.advance();
    }
    return !target.groups().orElse(List.of()).isEmpty();
  }

  private void copy(StoreClient source, StoreClient target, SourceGuard guard) {
    SystemStreams.lostCategories(source)
        .ifPresent(reason -> unsupported.definition("the configuration of $by_category", reason));
    var groups = new GroupCopier(source, target, unsupported);
    var _ = groups.supportedGroups(); // Reports an unsupported group before the long copy.
    var events = new EventCopier(source, target, job.source().toString(), unsupported, guard);
    long before = events.total();
    LogPosition resumedAt = events.position();
    // The number of events is estimated from the fraction of the log that has been read.
    events.catchUp(fraction ->
        job.progress()
            .count(
                "copying",
                events.total(),
                (long) (events.total() / Math.max(fraction, 1e-9)),
                Unit.EVENTS));
    for (boolean isLast = !job.follows(); !isLast; ) {
      isLast = job.awaitCutover(POLL_INTERVAL);
      events.catchUp(_ -> {});
      job.progress().status("following: " + events.total() + " events imported");
    }
    events.finish();
    report.count("events_written", events.total() - before);
    report.count("persistent_subscriptions", groups.copy(job.overwrites(), report::difference));
    new EventComparison(source, target, report::difference, unsupported, resumedAt)
        .run(done -> job.progress().count("comparing", done, events.total(), Unit.EVENTS));
    unsupported.reportUsers();
    report.compared("events", events.total());
    target.newest(1).forEach(last -> report.put("target_position", last.position().commit()));
    report.note(
        "positions in $all and revisions in $ce- and $et- streams have changed; convert stored"
            + " checkpoints with --translate");
  }

  public ImportReport translate(String checkpoint) {
    if (job.follows() || job.overwrites() || job.skipsUnsupported()) {
      String option =
          job.follows() ? "--follow" : job.overwrites() ? "--overwrite" : "--skip-unsupported";
      throw ImportJob.inapplicable(option, "--translate does not copy anything");
    }
    try (var source = StoreClient.source(job);
        var target = StoreClient.target(job)) {
      translate(checkpoint, new Checkpoints(source, target));
    }
    return report;
  }

  private void translate(String checkpoint, Checkpoints checkpoints) {
    Optional<LogPosition> position = LogPosition.parse(checkpoint);
    Matcher link = Checkpoints.LINK.matcher(checkpoint);
    if (position.isPresent()) {
      report.put("position", checkpoints.position(position.get()));
    } else if (link.matches() && SystemStreams.isLinkStream(link.group(2))) {
      long revision = checkpoints.storedRevision(link.group(2), Long.parseLong(link.group(1)));
      report.put("revision", revision);
      if (revision < 0) {
        report.note("the checkpoint precedes every imported event; subscribe from the start");
      }
    } else {
      throw TrimaranException.usage(
          "cannot translate '"
              + checkpoint
              + "': it is not a position in $all or a revision of a $ce- or $et- stream",
          "specify C:COMMIT/P:PREPARE, a commit position, or REVISION@STREAM as in"
              + " '7@$ce-order'; the revisions of other streams do not change");
    }
  }
}
