package dev.trimaran.server.dashboard;

import java.util.Map;

/**
 * The result of a write that would have destroyed data which the user has not seen. Such a write
 * names the version that the user has seen in its field {@code seen}.
 *
 * @param current the present data, with its version in {@code seen}. The page shows the data, and
 *     sends that version if the user confirms the write.
 */
record Conflict(String error, Map<String, ?> current) {}
