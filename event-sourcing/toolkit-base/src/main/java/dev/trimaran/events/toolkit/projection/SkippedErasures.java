package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The types of the erased events that had no replacement. Their rows are missing, which can make a
 * later event of any stream fail. The partitions share one instance.
 */
final class SkippedErasures {
  private final Set<String> types = new ConcurrentSkipListSet<>();

  void add(RecordedEvent event) {
    types.add(event.type());
  }

  /** Returns the text to append to an event's failure, which is empty if nothing was erased. */
  String advice(RecordedEvent failed, Projection projection) {
    String remedy =
        projection.sql().byType().isEmpty() || projection.sql().usesCurrentForms()
            ? "declare a replacement with JsonEvents.forgotten"
            : "declare a replacement with JsonEvents.forgotten, write '-- events current'";
    if (!types.isEmpty()) {
      return """

      The projection has skipped erased events of %s. If this event needs their rows, %s and \
      rebuild in the application.\
      """
          .formatted(types, remedy);
    }
    return Shredded.is(failed)
        ? "\nThis event was erased. A handler of onType receives it without data, and other handlers"
            + " receive the replacement that JsonEvents.forgotten declares."
        : "";
  }
}
