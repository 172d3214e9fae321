/**
 * The shell that runs projections, process managers and event handlers. This package is not public
 * API.
 *
 * <pre>
 *   WorkerRunner --- runs jobs on its threads, or on the caller's thread
 *        |
 *     Worker ------- turns the core's effects into jobs, and their results into inputs
 *      /   \
 *   core   Adapter - stores the lease and the checkpoint, and calls the application
 * </pre>
 *
 * <p>The simulation replaces only the {@code WorkerRunner}. See {@code docs/internals/toolkit.md}.
 */
@NullMarked
package dev.trimaran.events.toolkit.worker;

import org.jspecify.annotations.NullMarked;
