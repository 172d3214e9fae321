/**
 * The live import from Redis or Valkey, which also works in the opposite direction.
 *
 * <p>The import has one operation: read a key from both sides with {@code DUMP} and {@code
 * PEXPIRETIME}, and replace or delete the target's key if the two differ. A large key is read and
 * written in pieces instead. That operation is idempotent and does not depend on order, so the
 * import recovers from any failure by starting another pass over all keys. A saved {@code SCAN}
 * cursor would not help: the keys before the cursor may have changed in the meantime, and a
 * failover of the target may have lost some of them.
 *
 * <pre>
 *   checks -&gt; pass over all keys -&gt; changed keys -&gt; cut-over: streams, -&gt; comparison
 *                   ^                    |            function libraries
 *                   +--------------------+
 *              flush, overflow, lost connection
 * </pre>
 *
 * <p>The changed keys come from {@code CLIENT TRACKING BCAST}, which is enabled before the first
 * pass. Unlike replication or keyspace notifications, it needs no administrative permission and no
 * change to the source's configuration. See docs/cache/migrating-from-redis.md.
 *
 * <p>Keys are read in batches of about 1,000 keys and at most 4 MiB. After {@code FLUSHDB} or
 * {@code FLUSHALL}, or if 32 MiB of changed key names accumulate, the import checks all keys again.
 * After a lost connection or a failover of the target, it retries for a minute. In a Redis Cluster,
 * it connects to all primaries at the addresses that {@code CLUSTER SLOTS} reports.
 *
 * <p>Without {@code --overwrite}, the import replaces or deletes only keys and libraries that it
 * has created, and stops at any other. The state file and its {@code .owned} file record the
 * source's identity and the imported keys. They take 8 bytes for each key, and as much memory once
 * the import replaces or deletes keys. Other clients' writes are detected from the command
 * statistics of the target's endpoints, so resuming requires {@code --overwrite} if all of them
 * have restarted. An {@code --overwrite} that was given before the source restarted does not
 * disable the check of the source's identity.
 *
 * <p>With {@code --follow}, each changed key is read again as a whole. A stream is read with one
 * {@code DUMP}, which blocks the source. The final comparison ignores keys and hash fields that
 * expire within a second.
 */
@NullMarked
package dev.trimaran.operations.importer.redis;

import org.jspecify.annotations.NullMarked;
