package dev.trimaran.events.toolkit.worker.core;

/**
 * The overdue deadlines at the time of a checkpoint, so that a status need not load the deadlines.
 *
 * @param earliestUs when the earliest deadline is due, or {@link Settings#NEVER}
 * @param nextUs when the first uncounted deadline is due, or {@link Settings#NEVER}
 */
public record Overdue(long count, long earliestUs, long nextUs) {}
