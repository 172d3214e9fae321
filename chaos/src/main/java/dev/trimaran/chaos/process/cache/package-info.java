/**
 * Tests the cache cluster under faults. The cluster grows and shrinks while nodes are killed,
 * paused and partitioned. Clients append unique words to lists, so each list records the order of
 * all writes to it.
 */
@NullMarked
package dev.trimaran.chaos.process.cache;

import org.jspecify.annotations.NullMarked;
