/**
 * Reads the directory of a local cluster: its nodes, their addresses and processes, and the
 * credentials. The administration library creates and changes such a directory.
 *
 * <pre>{@code
 * var cluster = new ClusterDirectory(Path.of(".trimaran"));
 * List<String> addresses = cluster.endpoints(Service.KV);
 * Credentials credentials = cluster.credentials(Service.KV);
 * }</pre>
 */
@NullMarked
package dev.trimaran.operations.local.layout;

import org.jspecify.annotations.NullMarked;
