/**
 * The interfaces through which commands access the store: databases, keys, values, expiry times and
 * versions.
 *
 * <p>A command selects a database (a {@code Keyspace}) from {@code Databases}, looks up a key, and
 * receives a <i>handle</i>. A handle is a {@code long} that identifies the entry, and is valid
 * until the next change to the store. Through the handle, the command reads the value without
 * copying it:
 *
 * <pre>
 *   Databases -> Keyspace -> handle -> string:     array, offset, length
 *                                      collection: CollectionValue (list, hash, stream ...)
 * </pre>
 *
 * <p>After modifying a value in place, the command calls {@code touch}, which updates the memory
 * accounting and the entry's version. Commands do not need to check for expiry, because a lookup
 * never returns an expired entry.
 *
 * <p>{@link dev.trimaran.cache.core.store.Store} implements these interfaces. See
 * docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.store.keyspace;

import org.jspecify.annotations.NullMarked;
