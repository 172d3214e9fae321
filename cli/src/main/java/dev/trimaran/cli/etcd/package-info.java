/**
 * A lightweight etcd client for subcommands that send one or two requests and exit.
 *
 * <pre>
 *   subcommand ── EtcdClient ─┬─ GatewayRequest ── POST /v3/kv/put {"key":"aw==",...}
 *                             └─ GrpcFallback ──── KvClient, if the port has no gateway
 * </pre>
 *
 * <p>Loading a gRPC client takes several times as long as the rest of a subcommand. The JSON
 * gateway, which both Trimaran and etcd provide, needs only the JDK's HTTP client. Messages keep
 * the field names and encoding of the gateway (see {@link dev.trimaran.cli.etcd.EtcdMessage}).
 */
@NullMarked
package dev.trimaran.cli.etcd;

import org.jspecify.annotations.NullMarked;
