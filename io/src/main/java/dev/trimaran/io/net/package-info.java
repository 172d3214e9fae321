/**
 * The implementation of the {@code Network} interface on Netty. Each pair of nodes shares one TCP
 * connection, with checksummed frames and bounded send queues. {@code Peer} decides which node
 * dials and which connection is kept, and {@code Inquiry} serves nodes that have no ID yet.
 */
@NullMarked
package dev.trimaran.io.net;

import org.jspecify.annotations.NullMarked;
