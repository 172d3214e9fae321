/** The settings of a node, which all of its components read. */
@NullMarked
package dev.trimaran.raft.node.settings;

import org.jspecify.annotations.NullMarked;
