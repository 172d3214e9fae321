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
 */
@NullMarked
package dev.trimaran.admin.migration.redis;

import org.jspecify.annotations.NullMarked;
