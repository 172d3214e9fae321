/**
 * The files of a whole cluster's backup. A {@link dev.trimaran.operations.format.ClusterBackup}
 * combines the event store's backup with snapshots of the other two systems. A {@link
 * dev.trimaran.operations.format.KeyExport} holds the encryption keys, which are kept apart from
 * every backup.
 *
 * <p>The server reads these files during a restore, and does not have the client layer on its class
 * path. This package therefore uses no other package of this module.
 */
@NullMarked
package dev.trimaran.operations.format;

import org.jspecify.annotations.NullMarked;
