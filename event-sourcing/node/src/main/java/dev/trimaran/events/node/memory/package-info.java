/**
 * The event store's part of the node's memory account: the limit for its encryption keys, its
 * caches, and the temporary memory of its writers. See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.memory;

import org.jspecify.annotations.NullMarked;
