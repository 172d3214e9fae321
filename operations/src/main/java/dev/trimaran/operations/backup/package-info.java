/**
 * Backs up a running cluster through its client ports.
 *
 * <pre>{@code
 * var directory = new BackupDirectory(Path.of("/backups/main"), ProgressListener.NONE);
 * directory.update(cluster, BackupDirectory.Options.DEFAULT); // cluster is a ClusterConfig
 * Instant started = directory.verify().manifest().started();
 * }</pre>
 *
 * <p>The systems have no common moment, so they are copied in an order that keeps references valid:
 *
 * <pre>
 *   cache  -&gt;  key-value store  -&gt;  event log  -&gt;  manifest  -&gt;  encryption keys
 * </pre>
 *
 * <p>Cached values and stored checkpoints can refer to events, and events refer to encryption keys.
 * Each part is therefore at least as new as the parts that refer to it.
 *
 * <p>{@link dev.trimaran.operations.backup.EventBackups} and {@link
 * dev.trimaran.operations.backup.CacheExport} copy a single system. Failures are thrown as {@link
 * dev.trimaran.client.failure.TrimaranException}.
 */
@NullMarked
package dev.trimaran.operations.backup;

import org.jspecify.annotations.NullMarked;
