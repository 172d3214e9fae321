/**
 * How the nodes of a cluster talk: frames that may be lost, and on them links that lose nothing.
 *
 * <pre>{@code
 * replication --> Link (STREAM)  --+
 * routing ------> Link (CLIENTS) --+--> Peer --> Bus --> the shell: TCP, or the simulator
 * fences, acknowledgements, gossip +
 * }</pre>
 *
 * <p>Each frame names the runs of both ends, so nothing that was meant for an earlier start of a
 * process reaches a later one. A link delivers its messages once and in order, until either end
 * gives up. Then both begin a new generation, and those who use the link begin again too.
 */
@NullMarked
package dev.trimaran.cache.cluster.link;

import org.jspecify.annotations.NullMarked;
