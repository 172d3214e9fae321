package dev.trimaran.cache.node.execution;

import dev.trimaran.cache.core.model.Arguments;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * An in-process client of a cache node, which sends Redis commands without using a socket. Its
 * methods may be called from any thread.
 */
public final class Inside implements AutoCloseable {

  private final Function<Arguments[], CompletableFuture<byte[]>> sender;
  private final Runnable closer;

  /** Used by the node. Applications get a client from {@code CacheNode.inside()}. */
  public Inside(Function<Arguments[], CompletableFuture<byte[]>> sender, Runnable closer) {
    this.sender = sender;
    this.closer = closer;
  }

  /**
   * Executes requests in order, without interleaving other clients' requests. Only the last request
   * may block.
   *
   * @return a future for the RESP2 reply to the last request, which completes once the changes are
   *     as durable as the sync policy requires. It fails with an IllegalStateException if the cache
   *     is closed
   */
  public CompletableFuture<byte[]> ask(Arguments... requests) {
    return sender.apply(requests);
  }

  @Override
  public void close() {
    closer.run();
  }
}
