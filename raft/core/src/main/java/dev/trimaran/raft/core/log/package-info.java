/**
 * The in-memory log, and the indexes that track how far its entries have progressed. In the
 * diagram, the indexes are above the line and the state of the entries between them is below it.
 *
 * <pre>
 *              snapshot    applied         committed         durable            last
 *   ───────────────┼──────────┼────────────────┼────────────────┼─────────────────┤
 *    in a snapshot │ applied  │ ready to apply │ on local disk  │ being written   │
 * </pre>
 *
 * <p>The indexes always satisfy {@code snapshot <= applied <= committed <= durable <= last}.
 * Entries are appended in memory first and become durable later, when the core is notified that
 * their disk write has completed. A new leader may overwrite uncommitted entries, but a committed
 * entry never changes. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.log;

import org.jspecify.annotations.NullMarked;
