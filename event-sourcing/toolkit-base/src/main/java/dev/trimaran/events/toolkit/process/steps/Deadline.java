package dev.trimaran.events.toolkit.process.steps;

import dev.trimaran.events.toolkit.context.EventContext;
import java.time.Instant;
import java.util.UUID;

/**
 * A pending deadline (a named timer) of one process manager instance.
 *
 * @param name the deadline's current name, which differs from its stored name if the application
 *     has renamed the deadline
 * @param id the id of the {@code Input.Expired} input that is delivered when the deadline expires
 * @param position the log position of the {@link ProcessStep} that set the deadline
 * @param cause the event context in which the {@code Input.Expired} input is handled
 */
public record Deadline(
    String process, String name, Instant due, UUID id, long position, EventContext cause) {}
