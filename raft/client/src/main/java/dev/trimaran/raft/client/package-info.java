/**
 * A lightweight client for the etcd v3 protocol. It works with both Trimaran and etcd. {@code
 * KvClient} is the entry point, and delegates to the classes shown below it:
 *
 * <pre>
 *   KvClient          the public API
 *     ├ UnaryCall     one request, with retries
 *     ├ Watch         one watch, with reconnection
 *     ├ Endpoints     one connection per server address
 *     ├ Tokens        logs in, and again when the server rejects the token
 *     └ GrpcFailures  decides whether a failed request may have been executed
 * </pre>
 *
 * <p>The generated protobuf messages and gRPC stubs are in {@code dev.trimaran.raft.client.etcd}
 * and {@code dev.trimaran.raft.client.mvcc}. On top of the stubs, the client adds timeouts,
 * failover between endpoints, and retries where they are safe. Its errors indicate whether a write
 * may have taken effect.
 */
@NullMarked
package dev.trimaran.raft.client;

import org.jspecify.annotations.NullMarked;
