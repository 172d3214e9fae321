package dev.trimaran.events.toolkit.process;

/**
 * A process that failed to handle an input. It receives no more inputs until it is {@linkplain
 * ProcessWorker#retry retried}. Other processes are not affected.
 *
 * @param key the id of the process, or {@code stream:} followed by the name of a stream that
 *     contains an unreadable event
 * @param position the position of the first event that is waiting to be delivered
 * @param reason a description of the failure
 */
public record Stuck(String key, long position, String reason) {}
