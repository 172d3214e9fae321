package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Handler;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import java.util.List;

/**
 * A request that is blocked until one of its keys changes.
 *
 * @param order the request's position in the order in which requests blocked; requests with lower
 *     numbers are served first
 * @param deadlineMs the time at which the request times out and {@code onTimeout} writes its reply,
 *     or 0 for no timeout
 * @param onChange the handler that runs when one of the keys has changed
 */
record BlockedRequest(
    Client client,
    CommandSpec spec,
    Arguments request,
    List<DatabaseKey> keys,
    long order,
    long deadlineMs,
    Handler onTimeout,
    Handler onChange) {

  BlockedRequest withDeadline(long ms) {
    return new BlockedRequest(client, spec, request, keys, order, ms, onTimeout, onChange);
  }
}
