/**
 * A sorted table that can be larger than memory: a log-structured merge-tree (O'Neil, Cheng,
 * Gawlick, O'Neil 1996). This package has its data structures, and the shell does the I/O.
 *
 * <pre>{@code
 * put --> ChangedRows --flush--> newest run, ..., oldest run
 *         (in memory)                 +--- merged into one ---+
 * }</pre>
 *
 * <p>A <em>run</em> is an immutable file of sorted rows. A lookup tries the changed rows and then
 * each run, and the newest row with a key replaces all older rows with that key. Rows are never
 * deleted.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.core.table;

import org.jspecify.annotations.NullMarked;
