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
 */
@NullMarked
package dev.trimaran.admin.migration.etcd;

import org.jspecify.annotations.NullMarked;
