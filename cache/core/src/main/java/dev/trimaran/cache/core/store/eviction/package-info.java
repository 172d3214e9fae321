/** The eviction policies, and the access statistics that they keep for each entry. */
@NullMarked
package dev.trimaran.cache.core.store.eviction;

import org.jspecify.annotations.NullMarked;
