/**
 * Incremental parsing of requests in the Redis protocol. A request is either an array of bulk
 * strings, which is the same in RESP2 and RESP3, or an inline command.
 *
 * <pre>
 *   socket -> Input (bytes not yet consumed) -> RequestParser -> Arguments (views into the input)
 * </pre>
 */
@NullMarked
package dev.trimaran.cache.core.protocol.resp;

import org.jspecify.annotations.NullMarked;
