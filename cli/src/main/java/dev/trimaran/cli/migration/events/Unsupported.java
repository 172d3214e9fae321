package dev.trimaran.cli.migration.events;

import dev.trimaran.cli.migration.job.ImportJob;
import dev.trimaran.cli.migration.job.ImportReport;
import java.util.HashSet;
import java.util.Set;

/** Stops the import at anything that cannot be kept, or lists it if the user chose to skip it. */
final class Unsupported {

  private final boolean skips;
  private final ImportReport report;
  private final Set<String> definitions = new HashSet<>();

  Unsupported(boolean skips, ImportReport report) {
    this.skips = skips;
    this.report = report;
  }

  /** Reports an event. Returns normally only if the event is to be skipped. */
  void event(String name, String reason) {
    if (!skips) {
      throw ImportJob.unsupported(name, reason);
    }
    report.skipped(name, reason);
  }

  /** Like {@link #event}, but for a user, projection or group, which is listed only once. */
  void definition(String name, String reason) {
    if (definitions.add(name)) {
      event(name, reason);
    }
  }
}
