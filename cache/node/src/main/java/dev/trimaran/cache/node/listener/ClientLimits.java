package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.protocol.resp.RequestLimits;

/**
 * The limits that a listener applies to its clients. They can be replaced at run time.
 *
 * @param clients the maximum number of concurrent connections ({@code maxclients}); any further
 *     client gets an error and is disconnected
 * @param request the limits for a single request
 * @param queryBytes the maximum size of a client's requests that have been received but not yet
 *     executed ({@code client-query-buffer-limit})
 * @param idleSeconds the idle time after which a client is disconnected ({@code timeout}), or 0 to
 *     disable
 * @param keepAliveSeconds the idle time after which TCP keepalive probes are sent ({@code
 *     tcp-keepalive}), or 0 to disable
 * @param frameSeconds the time allowed for receiving the rest of a partial request, or 0 for no
 *     limit
 * @param waitingBytes the limit on the total size of all clients' unsent replies. Above this limit,
 *     the listener pauses clients that have many unsent replies
 * @param stuckSeconds the time within which a paused client must read some of its replies to avoid
 *     being disconnected
 * @param normal the output buffer limit for normal clients
 * @param pubsub the output buffer limit for Pub/Sub subscribers
 */
public record ClientLimits(
    int clients,
    RequestLimits request,
    long queryBytes,
    int idleSeconds,
    int keepAliveSeconds,
    int frameSeconds,
    long waitingBytes,
    int stuckSeconds,
    OutputLimit normal,
    OutputLimit pubsub) {

  /** The Redis defaults, plus a five-minute timeout for a partial request. */
  public static final ClientLimits DEFAULT =
      new ClientLimits(
          10_000,
          RequestLimits.DEFAULT,
          1024L * 1024 * 1024,
          0,
          300,
          300,
          Long.MAX_VALUE,
          60,
          OutputLimit.NORMAL,
          OutputLimit.PUBSUB);

  /**
   * Returns a copy in which the limits on memory are capped at the amount of heap that one client
   * may use.
   */
  public ClientLimits within(HeapShare heap) {
    long share = heap.forClient();
    return new ClientLimits(
        clients,
        new RequestLimits(
            (int) Math.min(share, request.bulkBytes()),
            request.arguments(),
            request.lineBytes(),
            request.unauthenticatedArguments(),
            request.unauthenticatedBulkBytes()),
        Math.min(share, queryBytes),
        idleSeconds,
        keepAliveSeconds,
        frameSeconds,
        Math.min(share, waitingBytes),
        stuckSeconds,
        normal,
        pubsub);
  }
}
