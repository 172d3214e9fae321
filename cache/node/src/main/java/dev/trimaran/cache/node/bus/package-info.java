/**
 * The bus between the nodes of a cache cluster, over TCP.
 *
 * <pre>{@code
 * TcpBus.send --> Dialer --TCP--> Acceptor --> TcpBus.Receiver
 *                    \--- Handshake ---/
 * }</pre>
 *
 * <p>A connection carries the frames of one channel in one direction. Both ends authenticate with
 * the cluster secret before the first frame. The secret does not protect the frames themselves;
 * mutual TLS does, with the same certificates and rules as on the Raft peer port. {@code Handshake}
 * describes how TLS starts, and {@code Dialer} how a running cluster switches to it.
 */
@NullMarked
package dev.trimaran.cache.node.bus;

import org.jspecify.annotations.NullMarked;
