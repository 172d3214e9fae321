/** A custom state machine, replicated with Raft. */
@NullMarked
package dev.trimaran.examples.statemachine;

import org.jspecify.annotations.NullMarked;
