/**
 * The write-ahead log. It stores the Raft entries, the term and the vote in a sequence of segment
 * files. A segment consists of checksummed batches, each written with one sync. A batch consists of
 * frames, and each frame holds one record, such as an entry. The numbers below are header sizes in
 * bytes:
 *
 * <pre>
 *   segment:  header (512) | batch | batch | ... | seal
 *   batch:    header (40)  | frame | frame | ... | padding to a multiple of 8
 *   frame:    header (28)  | payload
 * </pre>
 *
 * <p>When a segment is full, it is <em>sealed</em> with a final batch, the <em>seal</em>, which
 * contains an index of the segment's entries.
 *
 * <p>Each batch header names the last batch that was durable at the time of writing. Recovery uses
 * this information when it finds an unreadable batch. If a later batch names the unreadable batch
 * as durable, the file is corrupt. Otherwise the unreadable batch is a torn write at the end of the
 * log and can be discarded.
 *
 * <p>The log is append-only. When a new leader overwrites entries, the replacements are appended
 * with the same indexes, and the old entries stay in the file. Entries that have not been
 * overwritten are called <em>live</em>.
 *
 * <p>A <em>kept</em> log is a log that is never compacted ({@code Retention.KEEP}). Each full
 * segment of a kept log has an index file, so that entries can be read by index. See {@code
 * docs/internals/storage.md}.
 */
@NullMarked
package dev.trimaran.raft.node.wal;

import org.jspecify.annotations.NullMarked;
