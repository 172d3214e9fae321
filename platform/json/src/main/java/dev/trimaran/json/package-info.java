/**
 * Stores an application's values as JSON: events, snapshots, the steps of processes, and the
 * entries of maps and caches. A value is read as it was written, or the operation fails.
 *
 * <pre>
 * value ─► first Form ─► bytes ─► reader ─► copy ─► RoundTrip ─ equal ─► stored
 *               ▲                                       │
 *               └────────────── next Form ◄── differs ──┘   (no Form left: ValueException)
 * </pre>
 *
 * <p>{@link dev.trimaran.json.JsonCodec} is the entry point. Writing may try several forms, because
 * each result is checked. Reading has nothing to check against, so it never tries a second reader
 * after a failure.
 *
 * <p>The reader may have another version of the class than the writer had. {@code CheckedObjects}
 * therefore reject what looks like a rename, {@code Initializers} supply the defaults of new
 * fields, and {@code ExactScalars} reject conversions that change a value. See {@code
 * docs/internals/values.md}.
 */
@NullMarked
package dev.trimaran.json;

import org.jspecify.annotations.NullMarked;
