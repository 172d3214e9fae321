/**
 * TLS for Netty's connections. {@code base} decides whom to trust, and does not depend on Netty.
 *
 * <p>Connections between nodes use {@code TlsSession}. Every port for clients uses {@code
 * TlsAcceptor}: the cache's ports, and the gRPC and HTTP ports of the server program. The acceptor
 * has these states:
 *
 * <pre>
 *                        TLS record               verified
 *  AWAITING_FIRST_BYTE --------------> HANDSHAKING --------> served, and registered for reloads
 *     |            |                       |
 *     | clear text | clear text,           | failed
 *     | (allowed)  | TLS required          v
 *     v            +------------------> REJECTED ----------> closed
 *  served, and counted
 * </pre>
 *
 * <p>The rules, each with the failure that it prevents:
 *
 * <ol>
 *   <li>The application receives no data until the connection is registered, and a port that
 *       requires TLS sends none of the application's data in clear text. Otherwise a client whose
 *       certificate was revoked during the handshake could execute a request.
 *   <li>A handshake has a deadline, and the connection counts against the port's limit from the
 *       moment it is accepted. Otherwise clients without credentials could use up the file
 *       descriptors.
 *   <li>Signatures and certificates are computed and verified on a separate pool. They take
 *       milliseconds, during which the event loop could serve no other client.
 *   <li>A rejected connection is half-closed, and its input is discarded for a moment. Closing a
 *       socket that has unread input resets the connection, and the client would report the reset
 *       instead of the alert that names the cause (RFC 9112, section 9.6).
 *   <li>TLS 1.2 renegotiation is disabled. Otherwise a client could switch to a certificate other
 *       than the registered one, or make the server repeat handshakes without limit.
 *   <li>An exception from the TLS engine closes its connection and does not reach the application,
 *       which would take an unexpected exception for a bug of its own.
 * </ol>
 */
@NullMarked
package dev.trimaran.io.tls;

import org.jspecify.annotations.NullMarked;
