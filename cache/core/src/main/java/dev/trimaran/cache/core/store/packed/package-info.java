/**
 * Compact containers for byte strings, used to implement hashes, sets and sorted sets. Elements are
 * packed into a few arrays, with no object per element.
 */
@NullMarked
package dev.trimaran.cache.core.store.packed;

import org.jspecify.annotations.NullMarked;
