/** In-memory disks, whose files tests can inspect and modify byte by byte. */
@NullMarked
package dev.trimaran.raft.node.memory;

import org.jspecify.annotations.NullMarked;
