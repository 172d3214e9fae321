/**
 * Client-side caching ({@code CLIENT TRACKING}). A client that caches values locally receives an
 * invalidation message when a key changes, either because it has read that key or because it tracks
 * a matching prefix.
 */
@NullMarked
package dev.trimaran.cache.core.tracking;

import org.jspecify.annotations.NullMarked;
