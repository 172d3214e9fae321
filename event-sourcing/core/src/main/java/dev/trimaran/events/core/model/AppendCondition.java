package dev.trimaran.events.core.model;

/**
 * A condition that allows an append only if no matching event was recorded after a given position.
 *
 * @param none the query that selects the conflicting events
 * @param after the last position that the writer had seen when it made its decision, or -1 if the
 *     writer had seen no events
 */
public record AppendCondition(EventQuery none, long after) {}
