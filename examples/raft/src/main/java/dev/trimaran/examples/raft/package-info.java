/** A custom state machine, replicated with Raft. */
@NullMarked
package dev.trimaran.examples.raft;

import org.jspecify.annotations.NullMarked;
