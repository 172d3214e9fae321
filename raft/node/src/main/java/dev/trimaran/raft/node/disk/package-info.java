/** Blocking disk operations for the startup of a node, before its event loops run. */
@NullMarked
package dev.trimaran.raft.node.disk;

import org.jspecify.annotations.NullMarked;
