/**
 * The memory account of a node. Everything that clients can make a node allocate is counted here,
 * so that no combination of requests exhausts the heap.
 *
 * <pre>{@code
 * |<------------------------------------ heap ------------------------------------>|
 * | JVM and collector | key-value data | cache entries | event index | work, caches |
 *                      \___ three quarters of what is unused are lent to work ___/
 * }</pre>
 *
 * <p>Each {@link dev.trimaran.base.memory.Purpose} has a {@link
 * dev.trimaran.base.memory.MemoryPool}. A shell reserves memory from its pool before it allocates,
 * and passes limits to its core as numbers.
 *
 * <p>The shells of the client ports share one policy. A call keeps its bytes in a {@link
 * dev.trimaran.base.memory.Reservation}. If they do not fit, it waits in the {@link
 * dev.trimaran.base.memory.MemoryQueue}, which each release wakes. While memory is short, the
 * {@code Reclaimer} chooses clients to evict. {@link dev.trimaran.base.memory.Policy} has the
 * timeouts and fractions. Caches, the Raft log and the cache's clients check {@code excessBytes}
 * themselves. See {@code docs/internals/memory.md}.
 *
 * <p>This package is public only for Trimaran's own modules, and may change in any release.
 */
@NullMarked
package dev.trimaran.base.memory;

import org.jspecify.annotations.NullMarked;
