/**
 * The index of the event log. An event's <em>position</em> is its sequence number among all events,
 * and its <em>revision</em> is its sequence number in its own stream. The index maps revisions to
 * positions, and positions to log entries. It also maps each <em>term</em> (an event type, category
 * or tag) to the events that have that term.
 *
 * <p>The index is divided into segments of up to 65,536 events. The newest segment grows in memory,
 * and each full segment is written to an immutable file.
 *
 * <pre>
 *   OpenSegment      receives new events, in memory
 *       |  when it is full, SegmentWriter serializes it
 *       v
 *   index file
 *       |  is read by
 *       v
 *   SealedSegment    reads the table of contents (SegmentDirectory) and blocks on demand
 * </pre>
 *
 * <p>With 65,536 events per segment, an event's offset within its segment fits in 16 bits. For each
 * stream and each term, a segment stores an array of the offsets of its events. If many events have
 * the same term, an 8 KiB bitmap replaces the array, as in a Roaring bitmap (Chambi, Lemire, Kaser,
 * Godin 2016, section 2).
 *
 * <p>Streams and terms are looked up by 64-bit hashes. The index stores term names but not stream
 * names, so it cannot detect a hash collision between two streams. A stream lookup therefore
 * returns {@link dev.trimaran.events.core.index.Candidates}, which the caller verifies against the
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
