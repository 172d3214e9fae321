/**
 * Stores the table of streams, tags and types on disk. {@code core.table} has its data structures.
 *
 * <pre>{@code
 * changed rows --full--> frozen rows --RunJob--> table/<ID>.run --RunJob--> a larger run
 * }</pre>
 *
 * <p>{@code EventTable} holds these layers, and {@code TableWriter} decides which jobs to run. A
 * checkpoint names the runs and contains the rows that are still in memory, so it never waits for a
 * flush. Each node derives the table from its log, and a damaged table is rebuilt as a whole.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.table;

import org.jspecify.annotations.NullMarked;
