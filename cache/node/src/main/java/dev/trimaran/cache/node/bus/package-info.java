/**
 * The bus between the nodes of a cache cluster, over TCP.
 *
 * <pre>{@code
 * TcpBus.send --> Dialer --TCP--> Acceptor --> TcpBus.Receiver
 *                    \--- Handshake ---/
 * }</pre>
 *
 * <p>A connection carries the frames of one channel in one direction. Both ends authenticate with
 * the cluster secret before the first frame; the frames themselves are not encrypted.
 */
@NullMarked
package dev.trimaran.cache.node.bus;

import org.jspecify.annotations.NullMarked;
