/**
 * Serves gRPC and plain HTTP on the same TCP port. The protocol is detected from the first bytes
 * that a client sends, and within HTTP/2 from the request method.
 *
 * <pre>
 *   ProtocolDetector ─────────┬─ "PRI " ── the gRPC server's own HTTP/2 pipeline
 *                             │              └─ not a POST ── Http2Requests ── HttpRoutes
 *                             ├─ a letter ── HTTP/1.1 codec ── HttpHandler ── HttpRoutes
 *                             └─ anything else, or a timeout ── closed
 * </pre>
 *
 * The detection handlers remove themselves before gRPC takes over the connection. Compared with a
 * dedicated port, a gRPC call costs only one extra check of its method.
 */
@NullMarked
package dev.trimaran.server.http;

import org.jspecify.annotations.NullMarked;
