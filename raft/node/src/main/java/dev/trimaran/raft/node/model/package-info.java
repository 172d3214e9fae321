/** Limits, metrics and exceptions that are shared by the node's packages. */
@NullMarked
package dev.trimaran.raft.node.model;

import org.jspecify.annotations.NullMarked;
