/**
 * The index of the event log. It maps stream revisions to positions, positions to log entries, and
 * <em>terms</em> (event types, categories and tags) to the events that have them. The index is
 * divided into segments of 65,536 events. The newest segment grows in memory, and each full segment
 * is written to an immutable file.
 *
 * <pre>
 *   add -> OpenSegment --(full)--> SegmentWriter -> bytes -> SegmentDirectory + SealedSegment
 *              |                                                     |
 *              +------------------ both implement Segment -----------+
 * </pre>
 *
 * With 65,536 events per segment, an event's offset within its segment fits in 16 bits. The events
 * of a stream or a term are stored as an array of such offsets. If a term has many events, they are
 * stored as an 8 KiB bitmap instead, like a container in a Roaring bitmap (Chambi, Lemire, Kaser,
 * Godin 2016, section 2).
 *
 * <p>Streams and terms are looked up by 64-bit hashes. The index stores term names but not stream
 * names, so it cannot detect a hash collision between two streams. A stream lookup therefore
 * returns {@link dev.trimaran.events.core.index.Candidates}, which the reader verifies against the
 * stream names in the log.
 *
 * <p><b>Invariant:</b> the index is derived entirely from the log. A corrupt or missing index file
 * is therefore rebuilt from the log instead of being patched.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.core.index;

import org.jspecify.annotations.NullMarked;
