package dev.trimaran.events.toolkit.worker.core;

import org.jspecify.annotations.Nullable;

/**
 * The inputs of a key that wait from a position on, as a checkpoint records them.
 *
 * @param reason why the first input has failed, or null if the key is catching up after a retry
 * @param input identifies the failed input if the position does not, and is otherwise empty
 */
public record StoredBacklog(String key, long position, @Nullable String reason, String input) {}
