/**
 * Serves gRPC and plain HTTP on the same TCP port. The HTTP version is detected from the first
 * bytes that a client sends. On an HTTP/2 connection, the request method distinguishes gRPC calls
 * from plain requests.
 *
 * <pre>
 *   ProtocolDetector ─────────┬─ "PRI " ── the gRPC server's own HTTP/2 pipeline
 *                             │              └─ not a POST ── Http2Requests ── HttpRoutes
 *                             ├─ a letter ── HTTP/1.1 codec ── HttpHandler ── HttpRoutes
 *                             └─ anything else, or a timeout ── closed
 * </pre>
 *
 * The detection handlers remove themselves before gRPC takes over the connection. Sharing the port
 * therefore adds only one check of the request method to each gRPC call.
 */
@NullMarked
package dev.trimaran.server.http;

import org.jspecify.annotations.NullMarked;
