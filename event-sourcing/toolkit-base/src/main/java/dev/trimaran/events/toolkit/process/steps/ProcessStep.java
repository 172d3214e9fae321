package dev.trimaran.events.toolkit.process.steps;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of the actions that a process manager instance chose in response to one {@code
 * Input}: an event, an expired deadline or a rejected command.
 *
 * @param definition the name of the process definition
 * @param process the id of the process manager instance
 * @param input the id of the input, used to detect duplicates
 * @param at the time at which the input occurred
 * @param origin null if a release before 0.6.0 wrote the step
 * @param startedBy the type of the input's event, in the first decision of a process since 0.9.0
 */
public record ProcessStep(
    String definition,
    String process,
    UUID input,
    Instant at,
    List<Entry> entries,
    @Nullable Origin origin,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String startedBy) {

  /** The reason for a step. */
  public enum Origin {
    /** An event or a deadline, which a process receives only after its commands have finished. */
    INPUT,
    REJECTION,
    /** The toolkit has skipped an input or ended the process, without calling the decider. */
    MARKER
  }

  /** Returns a step that gives an input no effect. */
  public static ProcessStep empty(String definition, String process, UUID input) {
    return new ProcessStep(
        definition, process, input, Instant.EPOCH, List.of(), Origin.MARKER, null);
  }

  /** Returns a step without personal data that ends a process and drops its unfinished commands. */
  public static ProcessStep endMarker(String definition, String process) {
    UUID input = DerivedIds.id(new UUID(0, 0), "end of " + definition + "-" + process);
    return new ProcessStep(
        definition, process, input, Instant.EPOCH, List.of(new Entry.Ended()), Origin.MARKER, null);
  }

  public boolean isEndMarker() {
    return origin == Origin.MARKER && !entries.isEmpty();
  }

  boolean isMarker() {
    return origin == null ? at.equals(Instant.EPOCH) && entries.isEmpty() : origin == Origin.MARKER;
  }

  /** Earlier releases do not record the outcome of a command that has produced no events. */
  public boolean isFromEarlierRelease() {
    return origin == null;
  }

  boolean hasCommands() {
    return entries.stream().anyMatch(Entry.Sent.class::isInstance);
  }

  /**
   * An upcaster may split a stored command into parts. The first part keeps the original ID, so
   * that it is recognized as a duplicate if the original command was executed.
   */
  public UUID commandId(int entry, int part) {
    return DerivedIds.id(input, "command " + entry + (part == 0 ? "" : " part " + part));
  }

  /** Returns the ID of the input that reports a command's rejection. */
  public static UUID rejectionOf(UUID command) {
    return DerivedIds.id(command, "refused");
  }

  /** Returns the input of the empty step that omits the remaining commands of another step. */
  public static UUID skipOf(UUID input) {
    return DerivedIds.id(input, "skipped");
  }

  /** Returns this step without the data of its commands and facts. */
  ProcessStep outline() {
    return new ProcessStep(
        definition,
        process,
        input,
        at,
        entries.stream().map(ProcessStep::withoutData).toList(),
        origin,
        startedBy);
  }

  private static Entry withoutData(Entry entry) {
    return switch (entry) {
      case Entry.Sent(String stream, var command) -> new Entry.Sent(stream, withoutData(command));
      case Entry.Remembered(var fact) -> new Entry.Remembered(withoutData(fact));
      case Entry.Reminded kept -> kept;
      case Entry.Cancelled kept -> kept;
      case Entry.Ended kept -> kept;
    };
  }

  private static VersionedEvent withoutData(VersionedEvent value) {
    return new VersionedEvent(value.type(), value.version(), value.data().objectNode());
  }

  /** An {@code Action} in a form that does not depend on the application's classes. */
  public sealed interface Entry {

    record Sent(String stream, VersionedEvent command) implements Entry {}

    /**
     * A deadline.
     *
     * @param instant the argument of {@code Action.Remind.at}, which precedes {@code due} if it had
     *     passed
     */
    record Reminded(String deadline, Duration after, Instant due, @Nullable Instant instant)
        implements Entry {}

    record Cancelled(String deadline) implements Entry {}

    record Remembered(VersionedEvent fact) implements Entry {}

    record Ended() implements Entry {}
  }
}
