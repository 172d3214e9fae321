package dev.trimaran.events.core.model;

/**
 * A condition that allows an append only if no event matching the query {@code none} was recorded
 * after a given position.
 *
 * @param after the last position that the writer had seen when it made its decision, or -1 if it
 *     had seen no events
 */
public record AppendCondition(EventQuery none, long after) {}
