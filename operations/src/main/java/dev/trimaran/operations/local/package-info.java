/**
 * Starts, resizes and stops a local cluster, in which each node is a separate process.
 *
 * <pre>{@code
 * var cluster = new LocalCluster(Path.of(".trimaran"), ProgressListener.NONE);
 * String leader = cluster.up(UpOptions.DEFAULT, removal -> {}).leader();
 * cluster.down(Duration.ofSeconds(30), false);
 * }</pre>
 *
 * <p>There is no supervisor process, and the nodes keep running after the caller exits. All state
 * is in the {@linkplain dev.trimaran.operations.local.layout.ClusterDirectory cluster directory}.
 * The system property {@code trimaran.launcher} must be the path of the {@code trimaran} script,
 * which starts the nodes.
 */
@NullMarked
package dev.trimaran.operations.local;

import org.jspecify.annotations.NullMarked;
