package dev.trimaran.events.toolkit.process;

/**
 * A process (an instance of a process manager) that failed to handle an input. It receives no more
 * inputs until it is {@linkplain ProcessWorker#retry retried}. Other processes are not affected.
 *
 * @param key the id of the process. If an event cannot be read, its process is unknown, and the key
 *     is {@code stream:} followed by the name of the event's stream
 * @param position the position of the first event that is waiting to be delivered
 * @param reason a description of the failure
 */
public record Stuck(String key, long position, String reason) {}
