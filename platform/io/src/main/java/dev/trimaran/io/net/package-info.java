/**
 * The implementation of the {@code Network} interface on Netty. Each pair of nodes shares one TCP
 * connection, with checksummed frames and bounded send queues. {@code Peer} decides which node
 * dials and which connection is kept, and {@code Inquiry} serves nodes that have no ID yet.
 *
 * <pre>{@code
 * dialer                                         acceptor
 *   |---------------- TLS handshake ---------------->|   only with TLS; both send a certificate
 *   |---- Hello: cluster, own ID, expected ID ------>|
 *   |<--- Hello: the same, or a rejection -----------|
 *   |<------------------- frames ------------------->|
 * }</pre>
 *
 * <p>With TLS, a peer is any process that has a certificate of the trusted CAs, with an allowed
 * name if names are configured. The dialer also checks that the certificate names the host that it
 * dialed. The acceptor checks neither the source address nor reverse DNS, because both break behind
 * NAT. Certificates are not tied to node IDs, so nodes can share one; revoke a certificate to shut
 * a removed machine out.
 *
 * <p>A TLS failure only ends the attempt. The notice that this node was removed is a {@code Hello},
 * so a node that requires TLS accepts it only from an authenticated peer. Rules 5 and 6 of {@code
 * Peer} let a running cluster switch from clear text to TLS.
 */
@NullMarked
package dev.trimaran.io.net;

import org.jspecify.annotations.NullMarked;
