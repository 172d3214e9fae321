/**
 * The binary encoding of frames between nodes. The format is versioned, and the decoder checks
 * every length before it allocates memory. The layout is described in {@code
 * docs/internals/storage.md}.
 */
@NullMarked
package dev.trimaran.raft.node.wire;

import org.jspecify.annotations.NullMarked;
