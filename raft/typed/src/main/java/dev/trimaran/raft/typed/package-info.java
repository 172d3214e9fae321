/** Replicated state machines with typed commands and results. */
@NullMarked
package dev.trimaran.raft.typed;

import org.jspecify.annotations.NullMarked;
