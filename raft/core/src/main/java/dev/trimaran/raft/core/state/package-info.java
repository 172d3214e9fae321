/** The mutable state of one node, its role transitions, and the effects collected during a step. */
@NullMarked
package dev.trimaran.raft.core.state;

import org.jspecify.annotations.NullMarked;
