/**
 * Replicated state machines with typed commands and results. Implement {@link
 * dev.trimaran.raft.typed.TypedMachine}, run it with {@link dev.trimaran.raft.typed.TypedNode}, and
 * test it with {@link dev.trimaran.raft.typed.MachineSimulator}. See {@code docs/raft/library.md}.
 *
 * <pre>
 * execute: command -- encode -- Raft log -- decode -- apply -- encode -- decode -- result
 * query:   read index -- lock -- the caller's function -- deep copy -- unlock -- answer
 * </pre>
 *
 * <p>Every value is copied on its way in and out, so a caller never shares an object with the
 * state.
 */
@NullMarked
package dev.trimaran.raft.typed;

import org.jspecify.annotations.NullMarked;
