/**
 * Queues for the resources that the parallel calls of workers compete for: connections, and the
 * streams and tags of commands. Lease renewals and the application's own requests pass the calls in
 * these queues.
 *
 * <p>The queues prevent timeouts and wasted attempts, but no guarantee depends on them. A worker
 * without threads, as in the simulation, does not use them. See "Contention between parallel calls"
 * in docs/internals/toolkit.md.
 */
@NullMarked
package dev.trimaran.events.toolkit.worker.contention;

import org.jspecify.annotations.NullMarked;
