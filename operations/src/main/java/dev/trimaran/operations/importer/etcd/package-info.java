/**
 * Imports from a running etcd through its public API. See docs/raft/migrating-from-etcd.md.
 *
 * <pre>
 *   pass -&gt; replay changes -&gt; follow -&gt; cutover -&gt; compare -&gt; check for late writes
 *     ^___________|_____________|_____________________|   compaction, or a lost lease
 * </pre>
 *
 * <p>A <em>pass</em> scans both key spaces in key order and writes only the differences. It is
 * idempotent, so an import resumes with a new pass and needs no checkpoint. Each page is read at
 * the source's latest revision, so a compaction cannot interrupt a pass. The result is therefore
 * not a snapshot. It becomes one when the changes from the start of the pass to its end have been
 * replayed, because every event carries the complete new state of its key.
 *
 * <p>Without {@code --overwrite}, the import leaves other clients' leases alone, and stops at a key
 * that another client has written. The {@code .owned} file next to the state file records what the
 * import has written. The import keeps the list of leases and 8 bytes for each written key in
 * memory.
 *
 * <p>Until the import completes, the target has one additional lease without keys, which identifies
 * the target. If the source has been recreated or restored, or has no keys, the import stops,
 * because the target may have the only copy of the data.
 */
@NullMarked
package dev.trimaran.operations.importer.etcd;

import org.jspecify.annotations.NullMarked;
