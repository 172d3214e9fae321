package dev.trimaran.events.toolkit.log;

/**
 * A precondition of an append: no event that matches a query has been recorded after a given
 * position.
 *
 * @param none the query; the append is rejected if an event after the given position matches it
 * @param after the last log position that the writer has read, or -1 if the log was empty
 */
public record AppendCondition(EventQuery none, long after) {}
