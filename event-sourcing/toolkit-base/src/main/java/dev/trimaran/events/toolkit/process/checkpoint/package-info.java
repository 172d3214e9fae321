/**
 * The stored lease and checkpoint of a process manager or an event handler. This package is not
 * public API.
 *
 * <p>Both are one record, {@code ProcessProgress}, so only the lease holder can advance the
 * checkpoint. {@code WorkerLease} replaces that record with an expected revision, and {@code
 * WorkerLog} names, reads and writes a worker's streams.
 */
@NullMarked
package dev.trimaran.events.toolkit.process.checkpoint;

import org.jspecify.annotations.NullMarked;
