/**
 * Serves gRPC and plain HTTP on the same TCP port.
 *
 * <p>{@code ProtocolDetector} examines the first bytes that a client sends:
 *
 * <ul>
 *   <li>{@code "PRI "} starts an HTTP/2 connection, which is handed to the gRPC server. {@code
 *       Http2Requests} intercepts the requests that are not gRPC calls, and serves them as plain
 *       HTTP.
 *   <li>Any other text that starts with an uppercase letter is treated as HTTP/1.1 and goes to
 *       {@code HttpHandler}.
 *   <li>In all other cases, or if no data arrives in time, the connection is closed.
 * </ul>
 *
 * <p>Plain requests of both HTTP versions are answered by {@code HttpRoutes}. The detector removes
 * itself once the protocol is known. Sharing the port therefore adds only one check of the
 * request's headers to each gRPC call.
 *
 * <p>{@code HttpPort} listens on the ports without gRPC: for metrics, for the dashboard, and for
 * probes during startup. Its connections go to {@code HttpHandler} too.
 *
 * <p>On a port with TLS, {@code PortTls} puts the handshake in front of all other handlers, which
 * see only decrypted data. {@code ConnectionAttributes} shows them the client's certificate.
 */
@NullMarked
package dev.trimaran.server.http;

import org.jspecify.annotations.NullMarked;
