/**
 * The write-ahead log. It stores entries, the term and the vote as one sequence of checksummed
 * batches, divided into segment files. Header sizes are in bytes:
 *
 * <pre>
 *   segment:  header (512) | batch | batch | ... | index batch (when sealed)
 *   batch:    header (40)  | frame | frame | ... | padding to a multiple of 8
 *   frame:    header (28)  | payload
 * </pre>
 *
 * <p>Each batch records the last batch that was durable when it was written. Recovery uses this to
 * classify an unreadable batch. If a later batch records it as durable, it is corrupt. Otherwise it
 * is a torn write at the end of the log, which can be discarded.
 *
 * <p>The log is append-only. When a new leader overwrites entries, the replacements are appended
 * with the same indexes, and the old entries stay in the file. Entries that have not been
 * overwritten are called <em>live</em>.
 *
 * <p>A <em>kept</em> log is one that is never compacted ({@code Retention.KEEP}). Each of its full
 * segments has an index file, so that entries can be read by index. See {@code
 * docs/internals/storage.md}.
 */
@NullMarked
package dev.trimaran.raft.node.wal;

import org.jspecify.annotations.NullMarked;
