/**
 * Routes each request to the primary of its keys, and holds its reply until enough replicas have
 * the writes that the reply depends on.
 *
 * <pre>{@code
 * connection -> ConnectedClient -> KeyedCommands --- this node is the primary ---> engine
 *                 ^      |              |                                           ^  |
 *                 |      v              +--> Forwarding --> link --> ProxyClient ---+  |
 *                 |   KeylessCommands                                                  v
 *                 +------- queue of PendingRequests <------- a quorum has the writes --+
 * }</pre>
 *
 * <p>A client starts its next request while earlier replies are waiting, and the replies are sent
 * in request order. Each forwarded request names an epoch, and a primary runs only requests of its
 * own epoch. When a shard moves, the requests that the old primary returns have therefore changed
 * nothing, and are sent again in their original order.
 *
 * <p>A request that is sent again must mean what it meant the first time. {@code Forwarding.resend}
 * lists the general rules. {@code StreamPositions} covers {@code XREAD ... $}, {@code
 * ScriptExchange} covers {@code EVALSHA}, and {@code WrittenShards} covers {@code WAIT}.
 *
 * <p>See docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.routing;

import org.jspecify.annotations.NullMarked;
