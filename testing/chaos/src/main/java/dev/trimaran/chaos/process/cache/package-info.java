/**
 * Tests the cache cluster under faults. The cluster grows and shrinks while nodes are killed,
 * paused and partitioned. Clients append unique strings to Redis lists, so the final contents of
 * each list show which writes were applied and in what order.
 */
@NullMarked
package dev.trimaran.chaos.process.cache;

import org.jspecify.annotations.NullMarked;
