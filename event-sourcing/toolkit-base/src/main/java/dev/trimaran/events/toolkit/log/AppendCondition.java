package dev.trimaran.events.toolkit.log;

/**
 * A precondition of an append: no event that matches a query has been recorded after a given
 * position.
 *
 * @param none the query that no later event may match
 * @param after the last position that the decision took into account, or -1 if there is none
 */
public record AppendCondition(EventQuery none, long after) {}
