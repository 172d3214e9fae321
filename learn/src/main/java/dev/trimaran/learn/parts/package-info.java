/**
 * The interfaces of the optional exercises, each of which adds one feature of a production system
 * to the Raft of weeks 1 to 4.
 *
 * <pre>
 *   13  Reads       linearizable reads
 *   14  Sessions    exactly-once commands
 *   15  Snapshots   replication with a compacted log
 *   16  Members     membership changes
 * </pre>
 *
 * <p>The methods of an instance are called from one thread at a time.
 */
@NullMarked
package dev.trimaran.learn.parts;

import org.jspecify.annotations.NullMarked;
