package dev.trimaran.cli.migration.events;

import dev.trimaran.cli.migration.job.ImportJob;
import dev.trimaran.cli.migration.job.ImportReport;
import java.util.HashSet;
import java.util.Set;

/** Stops the import at anything that cannot be kept, or lists it if the user chose to skip it. */
final class Unsupported {

  static final String NOT_AN_EVENT = "only events and persistent subscriptions are imported";

  private final boolean skips;
  private final ImportReport report;
  private final Set<String> definitions = new HashSet<>();

  Unsupported(boolean skips, ImportReport report) {
    this.skips = skips;
    this.report = report;
  }

  /** Reports an event. Returns normally only if the event is to be skipped. */
  void event(LogEvent event, String reason) {
    stopUnlessSkipping("the event " + event.name(), reason);
    list(event, reason);
  }

  /** Like {@link #event}, but for a user, projection or group, which is listed only once. */
  void definition(String name, String reason) {
    stopUnlessSkipping(name, reason);
    list(name, reason);
  }

  private void stopUnlessSkipping(String name, String reason) {
    if (!skips) {
      throw ImportJob.unsupported(name, reason);
    }
  }

  /** Lists an event that has been skipped. */
  void list(LogEvent event, String reason) {
    report.count("events_skipped", 1);
    report.skipped("the event " + event.name(), reason);
  }

  /** Lists a definition that has been skipped, unless it is already listed. */
  void list(String name, String reason) {
    if (definitions.add(name)) {
      report.skipped(name, reason);
    }
  }
}
