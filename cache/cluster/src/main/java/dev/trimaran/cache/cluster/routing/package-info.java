/**
 * The way of a request in a cluster: to the primary of its keys, and back once enough copies have
 * what its reply rests on.
 *
 * <pre>{@code
 * connection -> ConnectedClient --here---------------------------> engine --> Units
 *                 |      \--elsewhere--> Link --> ProxyClient --/      |
 *                 |                                   |                v
 * replies <-- its queue <-----------------------------+-------- Primary: is it on a quorum?
 * }</pre>
 *
 * <p>A client goes on with its next request while replies wait; they leave in order. Each request
 * names the epoch that it is meant for, and a primary runs none of another epoch. So when a virtual
 * node moves, the requests that come back have not run, and are sent again in their order.
 *
 * <p>More in docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.routing;

import org.jspecify.annotations.NullMarked;
