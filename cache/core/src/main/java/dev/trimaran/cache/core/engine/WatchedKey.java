package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.store.keyspace.DatabaseKey;

/**
 * A key that a client watches with {@code WATCH}, and whether the key existed when the watch
 * started.
 */
record WatchedKey(DatabaseKey key, boolean existed) {}
