/**
 * The stored steps of processes. This package is not public API.
 *
 * <p>A {@code ProcessStep} records the actions that a process has chosen for one input. {@code
 * StepLog} writes and reads the steps, and {@code StepHistory} holds what the steps of one process
 * say about its inputs, commands and deadlines. {@code FencedLog} rejects the writes of a former
 * lease holder, and {@code OwnWrites} detects the writes that the log has lost.
 */
@NullMarked
package dev.trimaran.events.toolkit.process.steps;

import org.jspecify.annotations.NullMarked;
