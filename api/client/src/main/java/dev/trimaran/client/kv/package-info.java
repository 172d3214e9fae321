/**
 * A lightweight etcd client for subcommands that send one or two requests and exit.
 *
 * <p>Loading a gRPC client takes several times as long as the rest of a subcommand. This client
 * therefore prefers the JSON gateway, an HTTP interface to the etcd API that both Trimaran and etcd
 * provide. Calling the gateway needs only the JDK's HTTP client. Messages keep the field names and
 * encoding of the gateway (see {@link dev.trimaran.client.kv.EtcdMessage}).
 *
 * <pre>
 *   subcommand ── EtcdClient ─┬─ GatewayRequest ── HTTP, such as POST /v3/kv/put
 *                             └─ GrpcFallback ──── gRPC, if the gateway cannot be used
 * </pre>
 */
@NullMarked
package dev.trimaran.client.kv;

import org.jspecify.annotations.NullMarked;
