/**
 * A lightweight client for the etcd v3 protocol. It works with both Trimaran and etcd.
 *
 * <pre>
 *   KvClient ── UnaryCall ──┐
 *          └─── Watch ──────┴── Endpoints (a channel for each) ── generated stubs
 *                    GrpcFailures (may the request have been executed?)
 * </pre>
 *
 * <p>The protobuf messages and gRPC stubs are generated into {@code dev.trimaran.raft.client.etcd}
 * and {@code dev.trimaran.raft.client.mvcc}. The client adds failover between endpoints, retries
 * where they are safe, timeouts, and errors that indicate whether a write may have taken effect.
 */
@NullMarked
package dev.trimaran.raft.client;

import org.jspecify.annotations.NullMarked;
