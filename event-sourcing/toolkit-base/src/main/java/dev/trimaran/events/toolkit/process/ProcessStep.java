package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * The stored form of the actions that a process manager instance chose in response to one {@link
 * Input}: an event, an expired deadline or a rejected command.
 *
 * @param definition the name of the process definition
 * @param process the id of the process manager instance
 * @param input the id of the input, used to detect duplicates
 * @param at the time at which the input occurred
 */
record ProcessStep(String definition, String process, UUID input, Instant at, List<Entry> entries) {

  /** An {@link Action} in a form that does not depend on the application's classes. */
  sealed interface Entry {

    record Sent(String stream, VersionedEvent command) implements Entry {}

    record Reminded(String deadline, Duration after, Instant due) implements Entry {}

    record Cancelled(String deadline) implements Entry {}

    record Remembered(VersionedEvent fact) implements Entry {}

    record Ended() implements Entry {}
  }
}
