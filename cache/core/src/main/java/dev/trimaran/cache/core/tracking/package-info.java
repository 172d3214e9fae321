/**
 * Client-side caching ({@code CLIENT TRACKING}). A client that caches values locally receives an
 * invalidation message when a key changes. The client receives messages either for the keys that it
 * has read or, in broadcast mode, for all keys that match its prefixes.
 */
@NullMarked
package dev.trimaran.cache.core.tracking;

import org.jspecify.annotations.NullMarked;
