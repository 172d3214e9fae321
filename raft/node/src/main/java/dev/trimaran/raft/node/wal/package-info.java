/**
 * The write-ahead log. It stores the Raft entries, the term and the vote in a sequence of segment
 * files. A segment consists of checksummed batches, each written with one sync. A batch consists of
 * frames, and each frame holds one record, such as an entry. When a segment is full, it is
 * <em>sealed</em> with a final batch, the <em>seal</em>, which contains an index of the segment's
 * entries. In this diagram, the numbers are header sizes in bytes:
 *
 * <pre>
 *   segment:  header (512) | batch | batch | ... | seal
 *   batch:    header (40)  | frame | frame | ... | padding to a multiple of 8
 *   frame:    header (28)  | payload
 * </pre>
 *
 * <p>Batches are numbered. Each batch header contains the number of the last batch that was known
 * to be durable when the header was written. Recovery uses these numbers when it finds an
 * unreadable batch. If a later header shows that the unreadable batch was durable, the file is
 * corrupt. Otherwise the batch is treated as a write that a crash interrupted (a torn write), and
 * is discarded.
 *
 * <p>The log is append-only. When a new leader overwrites entries, the replacements are appended
 * with the same indexes, and the old entries stay in the file. Entries that have not been
 * overwritten are called <em>live</em>.
 *
 * <p>A <em>kept</em> log is a log that is never compacted ({@code Retention.KEEP}). In a kept log,
 * each full segment has a separate index file, which is used to find an entry's position in the
 * segment. See {@code docs/internals/storage.md}.
 */
@NullMarked
package dev.trimaran.raft.node.wal;

import org.jspecify.annotations.NullMarked;
