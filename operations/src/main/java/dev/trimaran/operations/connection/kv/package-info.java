/**
 * Connections to the key-value store or to etcd; start with {@link
 * dev.trimaran.operations.connection.kv.KvConnection}.
 *
 * <p>Requests that need a leader travel in plain frames, because gRPC takes longer to load. A frame
 * always requires a leader, so status requests and serializable reads use gRPC.
 */
@NullMarked
package dev.trimaran.operations.connection.kv;

import org.jspecify.annotations.NullMarked;
