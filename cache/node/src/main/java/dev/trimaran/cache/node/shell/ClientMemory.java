package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.listener.HeapShare;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces {@code maxmemory-clients} by disconnecting the clients that use the most memory, as
 * Redis 7 does. A client with {@code CLIENT NO-EVICT} is never disconnected, and its memory is not
 * counted.
 */
final class ClientMemory {

  private static final Logger LOG = LoggerFactory.getLogger(ClientMemory.class);

  /** The minimum limit, as in Redis. With a lower limit, no client could be served. */
  private static final long MIN_BYTES = 128 << 10;

  private final Settings settings;
  private final CacheListener listener;
  private final HeapShare heap;

  private record Usage(Connection connection, long bytes) {}

  ClientMemory(Settings settings, CacheListener listener, HeapShare heap) {
    this.heap = heap;
    this.settings = settings;
    this.listener = listener;
  }

  /**
   * Disconnects clients until their total memory is within the limit. Call this several times per
   * second.
   */
  void enforce() {
    long limit = limit();
    long usedBytes = 0;
    long queued = 0;
    for (Connection connection : listener.connections()) {
      usedBytes += bytes(connection);
      if (connection.attachment() instanceof Client client) {
        queued += client.queuedBytes();
      }
    }
    heap.queued(queued);
    heap.publish();
    if (usedBytes <= limit) {
      return;
    }
    List<Usage> usages = usages();
    usages.sort(Comparator.comparingLong(Usage::bytes).reversed());
    for (Usage largest : usages) {
      if (usedBytes <= limit || largest.bytes == 0) {
        return;
      }
      LOG.info(
          "clients use {} bytes, but the limit is {}: closing the largest client",
          usedBytes,
          limit);
      usedBytes -= largest.bytes;
      listener.traffic().closedForMemory();
      largest.connection.kill();
    }
  }

  private List<Usage> usages() {
    List<Usage> usages = new ArrayList<>();
    for (Connection connection : listener.connections()) {
      usages.add(new Usage(connection, bytes(connection)));
    }
    return usages;
  }

  /** Returns the bytes of a connection that count toward the limit. */
  private static long bytes(Connection connection) {
    if (connection.isClosing() || !(connection.attachment() instanceof Client client)) {
      return 0;
    }
    Session session = client.session();
    return session.noEvict() ? 0 : session.heldBytes();
  }

  /**
   * Returns the limit in bytes. By default, the limit is twice the amount of heap memory that a
   * single client may use. The factor of two leaves room for the memory of closed clients, which
   * may not have been freed yet.
   */
  private long limit() {
    String text = settings.text("maxmemory-clients");
    long bytes =
        text.endsWith("%")
            ? settings.number("maxmemory")
                / 100
                * Integer.parseInt(text.substring(0, text.length() - 1))
            : Long.parseLong(text);
    return bytes == 0 ? 2 * heap.forClient() : Math.max(MIN_BYTES, bytes);
  }
}
