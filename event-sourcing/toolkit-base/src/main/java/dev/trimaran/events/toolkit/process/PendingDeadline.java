package dev.trimaran.events.toolkit.process;

import java.time.Instant;
import java.util.Optional;

/**
 * A deadline that a process has set, and that has been neither delivered nor canceled.
 *
 * @param process the ID of the process
 * @param waitsFor the {@linkplain Stuck#key key} that must be retried or skipped before the
 *     deadline can fire: the process itself, or the stream of an earlier unreadable event
 */
public record PendingDeadline(
    String process, String name, Instant due, Optional<String> waitsFor) {}
