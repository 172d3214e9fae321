/**
 * Snapshots of the pending deadlines of a process manager. This package is not public API.
 *
 * <p>The steps record every deadline. A snapshot spares a new lease holder from reading all steps
 * since the oldest pending deadline. {@code DeadlineCompaction} loads and writes the snapshots for
 * a worker, {@code StoredDeadlines} reads them for an operator, and {@code DeadlineErasure} removes
 * erased processes from them.
 */
@NullMarked
package dev.trimaran.events.toolkit.process.deadlines;

import org.jspecify.annotations.NullMarked;
