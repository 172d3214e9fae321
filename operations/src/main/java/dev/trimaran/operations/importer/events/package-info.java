/**
 * Imports a KurrentDB database, or another Trimaran event store, through KurrentDB's gRPC protocol.
 *
 * <p>The importer reads the source's {@code $all} and writes small atomic batches. Each batch ends
 * with a {@link dev.trimaran.operations.importer.events.ProgressMarker} that holds the source
 * positions of its events:
 *
 * <pre>
 * source   a-0   $stats   b-7   a-1           b-8   ...
 *           |              |     |             |
 * target   a-0            b-7   a-1  marker   b-8   ...  marker
 * </pre>
 *
 * <p>The markers are the only state of an import. The last marker says where to resume, the
 * comparison uses them to pair the events of both sides, and a binary search over them translates a
 * checkpoint. See docs/events/migrating-from-kurrentdb.md.
 *
 * <p>{@link dev.trimaran.operations.importer.events.PostgresImporter} imports an event log from
 * PostgreSQL. It preserves positions, and therefore writes no markers.
 *
 * <p>{@code --overwrite} adds the source's streams to a target that has data, unless the target
 * holds the import of another database. An event is never replaced. If the target's stream already
 * has an event's revision, the import stops. If a stream continues in the source at a higher
 * revision than the target's next one, the target's earlier events are hidden. Imported metadata
 * and deletions also apply to the events that the target already has. A persistent subscription
 * with the same name is replaced, unless it has consumers or is ahead of the source's.
 */
@NullMarked
package dev.trimaran.operations.importer.events;

import org.jspecify.annotations.NullMarked;
