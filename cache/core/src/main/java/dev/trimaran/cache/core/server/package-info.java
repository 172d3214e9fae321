/** The server metrics that {@code CacheNode} returns. */
@NullMarked
package dev.trimaran.cache.core.server;

import org.jspecify.annotations.NullMarked;
