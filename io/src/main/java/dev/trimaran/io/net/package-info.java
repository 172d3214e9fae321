/**
 * The implementation of the {@code Network} interface on Netty. Each pair of nodes shares one TCP
 * connection, with checksummed frames and bounded send queues.
 */
@NullMarked
package dev.trimaran.io.net;

import org.jspecify.annotations.NullMarked;
