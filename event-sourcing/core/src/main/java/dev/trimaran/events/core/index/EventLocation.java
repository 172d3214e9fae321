package dev.trimaran.events.core.index;

/**
 * The location of an event in the log, and its revision in its stream.
 *
 * @param entry the index of the log entry
 * @param number the event's number within that entry, starting at 0
 */
public record EventLocation(long entry, int number, long revision) {}
