/**
 * The cache's cluster under faults: it grows and shrinks while nodes are killed, frozen and cut
 * off. Clients append words to lists, so that a list shows the order of all writes to it.
 */
@NullMarked
package dev.trimaran.chaos.process.cache;

import org.jspecify.annotations.NullMarked;
