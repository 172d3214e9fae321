/**
 * Connections to the key-value store or to etcd; start with {@link
 * dev.trimaran.admin.connection.kv.KvConnection}.
 *
 * <p>Loading a gRPC client takes several times as long as the rest of a short command. {@code
 * EtcdClient} therefore prefers the JSON gateway, an HTTP interface to the etcd API that both
 * Trimaran and etcd provide. Calling the gateway needs only the JDK's HTTP client. Messages keep
 * the field names and encoding of the gateway (see {@link
 * dev.trimaran.admin.connection.kv.EtcdMessage}).
 *
 * <pre>
 * KvConnection ── EtcdClient ─┬─ GatewayRequest ── HTTP, such as POST /v3/kv/put
 *                             └─ GrpcFallback ──── gRPC, if the gateway cannot be used
 * </pre>
 */
@NullMarked
package dev.trimaran.admin.connection.kv;

import org.jspecify.annotations.NullMarked;
