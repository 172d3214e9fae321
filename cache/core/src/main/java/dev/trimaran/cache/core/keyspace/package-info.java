/**
 * The commands' view of the store: databases, keys, values, deadlines and versions.
 *
 * <pre>
 *   Databases -> Keyspace -> place -> string:     array, offset, length
 *                                     collection: CollectionValue (list, hash, stream ...)
 * </pre>
 *
 * <p>A command looks a key up and gets a place, a number that is valid until the next change. It
 * reads the value there without a copy. After a change in place it calls {@code touch}, which
 * counts the memory anew and gives the entry the next version. Deadlines need no check by the
 * commands: no lookup returns an expired entry.
 *
 * <p>{@link dev.trimaran.cache.core.store.Store} implements this. More in docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.keyspace;

import org.jspecify.annotations.NullMarked;
