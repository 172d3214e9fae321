/**
 * Who owns what: slots, virtual nodes, and the ownership table with its commands.
 *
 * <pre>{@code
 * key --CRC16--> slot 0..16383 --> virtual node --> Row: epoch, primary, in-sync set
 *                                               \-> plan: the nodes that should hold it
 * }</pre>
 *
 * <p>The table is the state of a small Raft group. No key passes through it, and no request waits
 * for it. Its commands only compare and set: whoever proposes one has decided already, so the rules
 * of deciding may change between releases while old logs give the same table.
 *
 * <p>More in docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.table;

import org.jspecify.annotations.NullMarked;
