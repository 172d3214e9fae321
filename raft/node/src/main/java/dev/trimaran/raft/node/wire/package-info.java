/**
 * The binary encoding of the network messages (frames) that nodes exchange. The format is
 * versioned, and the decoder checks every length before it allocates memory. The layout is
 * described in {@code docs/internals/storage.md}.
 */
@NullMarked
package dev.trimaran.raft.node.wire;

import org.jspecify.annotations.NullMarked;
