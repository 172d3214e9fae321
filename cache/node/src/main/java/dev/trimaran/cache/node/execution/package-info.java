/** The in-process client that {@code CacheNode} returns. */
@NullMarked
package dev.trimaran.cache.node.execution;

import org.jspecify.annotations.NullMarked;
