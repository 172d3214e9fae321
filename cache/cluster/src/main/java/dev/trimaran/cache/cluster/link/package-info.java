/**
 * Communication between nodes: unreliable frames, and reliable links on top of them.
 *
 * <pre>{@code
 * replication --> Link (STREAM)  --+
 * routing ------> Link (CLIENTS) --+--> Peer --> Bus --> the shell: TCP, or the simulator
 * fences, acknowledgements, gossip +
 * }</pre>
 *
 * <p>Each frame names the run IDs of both ends, so a frame meant for one run of a process never
 * reaches a later run. A link delivers its messages exactly once and in order, until either end
 * gives up on the other. Both ends then start a new generation, and notify the users of the link.
 */
@NullMarked
package dev.trimaran.cache.cluster.link;

import org.jspecify.annotations.NullMarked;
