package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import java.time.Instant;
import java.util.UUID;

/**
 * An input for a process, with its id and time.
 *
 * @param id the id used to detect a duplicate input
 * @param at the time of the input, from which deadlines are measured
 * @param context the context for the events that the input causes
 */
record Delivery<E>(UUID id, Input<E> input, Instant at, EventContext context) {}
