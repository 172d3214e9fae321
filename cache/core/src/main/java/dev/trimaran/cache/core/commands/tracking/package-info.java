/**
 * Client-side caching ({@code CLIENT TRACKING}). A client that caches values locally receives an
 * invalidation message when a key changes. By default, the client receives messages for the keys
 * that it has read. In broadcast mode, it instead registers key prefixes and receives messages for
 * all keys with those prefixes.
 */
@NullMarked
package dev.trimaran.cache.core.commands.tracking;

import org.jspecify.annotations.NullMarked;
