/** Scheduling of key expiry with a hierarchical timer wheel. */
@NullMarked
package dev.trimaran.cache.core.expiry;

import org.jspecify.annotations.NullMarked;
