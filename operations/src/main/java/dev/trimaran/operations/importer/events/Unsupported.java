package dev.trimaran.operations.importer.events;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.ImportReport;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Stops the import at anything that cannot be kept, or lists it if the user chose to skip it. */
final class Unsupported {

  static final String NOT_AN_EVENT = "only events and persistent subscriptions are imported";

  private static final int MAX_LISTED_USERS = 20;

  private final boolean skips;
  private final ImportReport report;
  private final Set<String> definitions = new HashSet<>();
  private final Set<String> users = new TreeSet<>();

  Unsupported(boolean skips, ImportReport report) {
    this.skips = skips;
    this.report = report;
  }

  /** Reports an event. Returns normally only if the event is to be skipped. */
  void event(LogEvent event, String reason) {
    stopUnlessSkipping("the event " + event.name(), reason);
    list(event, reason);
  }

  /** Like {@link #event}, but for a projection or group, which is listed only once. */
  void definition(String name, String reason) {
    stopUnlessSkipping(name, reason);
    list(name, reason);
  }

  /** Returns normally only if {@link IgnoredMetadata} is to be skipped. The comparison lists it. */
  void ignoredMetadata(LogEvent event, String reason) {
    if (!skips) {
      TrimaranException error = ImportJob.unsupported("the event " + event.name(), reason);
      throw error.withHint(
          "set valid metadata for the stream in the source ({} keeps all of its events), then run the"
              + " same command again; --skip-unsupported imports the stream without limits"
              + " and with the default ACL, as the source treats it");
    }
  }

  /** Records a user. Users can be created at any time, so they never stop the import. */
  void user(String name) {
    users.add(name);
  }

  void reportUsers() {
    if (!users.isEmpty()) {
      report.note(
          "users are not copied; create them in the target: "
              + users.stream().limit(MAX_LISTED_USERS).collect(Collectors.joining(", "))
              + (users.size() > MAX_LISTED_USERS
                  ? " and " + (users.size() - MAX_LISTED_USERS) + " more"
                  : ""));
    }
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
