package dev.trimaran.events.toolkit.worker.core;

/**
 * The input on which a task is working.
 *
 * @param timedSinceMs when the application's code was entered, or {@link Settings#NEVER} while the
 *     task waits for the log or the database, which is not the fault of its key
 */
public record Activity(long task, String key, long position, long sinceMs, long timedSinceMs) {}
