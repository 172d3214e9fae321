package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.command.CommandSpec;
import dev.trimaran.cache.core.command.Handler;
import dev.trimaran.cache.core.keyspace.DatabaseKey;
import dev.trimaran.cache.core.model.Arguments;
import java.util.List;

/**
 * A request that waits for one of its keys.
 *
 * @param order its number among all blocked requests; lower ones are served first
 * @param deadlineMs when {@code onTimeout} answers it; 0 for never
 * @param onChange runs when one of its keys has changed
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

  BlockedRequest until(long ms) {
    return new BlockedRequest(client, spec, request, keys, order, ms, onTimeout, onChange);
  }
}
