/** Scheduling of key expiry with a hierarchical timer wheel. */
@NullMarked
package dev.trimaran.cache.core.store.expiry;

import org.jspecify.annotations.NullMarked;
