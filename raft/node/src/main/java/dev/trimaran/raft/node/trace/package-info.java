/**
 * The one window into a node: a trace of what its consensus does, and a recorder that keeps the
 * latest lines. Live nodes, simulations and the course write the same lines, and the dashboard
 * draws them. docs/reference/formats.md has the fields.
 */
@NullMarked
package dev.trimaran.raft.node.trace;

import org.jspecify.annotations.NullMarked;
