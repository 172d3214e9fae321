/**
 * Reads the state of a node from its disk at startup: the log, the latest usable snapshot and the
 * member file.
 */
@NullMarked
package dev.trimaran.raft.node.startup;

import org.jspecify.annotations.NullMarked;
