package dev.trimaran.cache.node.shell;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.commands.tracking.Tracking;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.listener.HeapShare;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the memory of clients when delaying and rejecting requests is not enough. Idle buffers and
 * the tracking table shrink first. Clients are then disconnected, largest first, in four cases:
 *
 * <ol>
 *   <li>They exceed {@code maxmemory-clients}, as in Redis 7.
 *   <li>Memory is tight, and they hold buffers without making progress.
 *   <li>Output that cannot be rejected, such as a published message, does not fit.
 *   <li>The node is beyond its limit. Only this case affects clients with {@code CLIENT NO-EVICT}.
 * </ol>
 */
final class ClientMemory {

  private static final Logger LOG = LoggerFactory.getLogger(ClientMemory.class);

  /** The minimum limit, as in Redis. With a lower limit, no client could be served. */
  private static final long MIN_BYTES = 128 << 10;

  /** The checks without progress after which a client is stalled. This is five seconds. */
  private static final int STALLED_CHECKS = 50;

  /** The extra memory that a search for large clients frees, so that such searches are rare. */
  private static final long RECLAIM_STEP_BYTES = 256 << 10;

  private final Settings settings;
  private final Tracking tracking;
  private final CacheListener listener;
  private final HeapShare heap;
  private final MemoryPool trackingPool;
  private final Reservation tracked;
  private final Reservation sendBuffers;

  /** Since the last check, a search has left no client that holds more than this many bytes. */
  private long largestBytes = Long.MAX_VALUE;

  private record Usage(Connection connection, Session session, long bytes) {}

  ClientMemory(CacheEngine engine, CacheListener listener, HeapShare heap) {
    this.heap = heap;
    this.listener = listener;
    settings = engine.settings();
    tracking = engine.tracking();
    trackingPool = heap.account().pool(Purpose.CACHE_TRACKING);
    tracked = trackingPool.newReservation();
    sendBuffers = heap.account().pool(Purpose.SEND_BUFFERS).newReservation();
    heap.reclaimer(this::reclaim);
  }

  /** Applies the limits. Call this ten times per second. Returns whether keys were invalidated. */
  boolean enforce() {
    heap.publish();
    largestBytes = Long.MAX_VALUE;
    long trackedBytes = tracking.usedBytes();
    tracking.limitBytes(trackingPool.allowanceBytes());
    tracked.set(tracking.usedBytes());
    sendBuffers.set(listener.directBytes());
    closeStalled();
    enforceSetting();
    freeExcess();
    listener.endDelays();
    return tracking.usedBytes() < trackedBytes;
  }

  private void closeStalled() {
    boolean shrinks = heap.isTight() || heap.excessBytes() > 0;
    List<Connection> stalled = new ArrayList<>();
    for (Connection connection : listener.connections()) {
      if (connection.attachment() instanceof Client client) {
        if (shrinks) {
          connection.reply().shrink();
          client.session().outbox().reply().shrink();
        }
        if (connection.checkProgress(client.queuedBytes()) >= STALLED_CHECKS) {
          stalled.add(connection);
        }
      }
    }
    if (!heap.isTight()) {
      return;
    }
    long freedLater = 0;
    for (Usage usage : largestFirst(stalled)) {
      if (heap.isTight() && freedLater < RECLAIM_STEP_BYTES && !usage.session.noEvict()) {
        freedLater += close(usage, "it makes no progress, and other clients need the memory");
      }
    }
  }

  private void enforceSetting() {
    long limit = limit();
    if (limit == 0) {
      return;
    }
    List<Usage> usages = largestFirst(listener.connections());
    usages.removeIf(usage -> usage.session.noEvict());
    long usedBytes = usages.stream().mapToLong(Usage::bytes).sum();
    for (int i = 0; usedBytes > limit; i++) {
      usedBytes -= usages.get(i).bytes;
      close(usages.get(i), "clients exceed maxmemory-clients");
    }
  }

  private void freeExcess() {
    long excess = heap.excessBytes();
    if (excess == 0) {
      return;
    }
    long target = heap.heldBytes() - excess;
    // Small clients are closed only if the excess endangers the garbage collector's share.
    long tolerance = Part.CACHE_TOLERATED_EXCESS.of(heap.account().plan().heapBytes());
    for (Usage usage : largestFirst(listener.connections())) {
      if (heap.heldBytes() > target + (usage.bytes > ClientBudget.SMALL_BYTES ? 0 : tolerance)) {
        target += close(usage, "the node is out of memory; give it a larger heap");
      }
    }
  }

  /** This runs within a command, so only the buffers of connections can be freed. */
  private void reclaim(long bytes, long ownBytes) {
    long minBytes = Math.max(ownBytes, ClientBudget.SMALL_BYTES);
    if (minBytes >= largestBytes) {
      return;
    }
    List<Connection> holders =
        listener.connections().stream().filter(each -> each.bufferedBytes() > minBytes).toList();
    for (Usage usage : largestFirst(holders)) {
      if (!usage.session.noEvict()) {
        close(usage, "messages for other clients need the memory");
      }
      if (heap.hasRoom(bytes + RECLAIM_STEP_BYTES)) {
        return;
      }
    }
    largestBytes = minBytes;
  }

  /** Returns the memory that is freed only when the event loop handles the disconnection. */
  private long close(Usage usage, String reason) {
    LOG.warn(
        "closing the cache client {}, which holds {} bytes, because {}",
        usage.session.outbox().remoteAddress(),
        usage.bytes,
        reason);
    listener.traffic().closedForMemory();
    usage.connection.kill();
    return usage.session.heldBytes() + usage.connection.idleBytes();
  }

  /** Clients with {@code CLIENT NO-EVICT} come after all other large clients. */
  private static List<Usage> largestFirst(Collection<Connection> connections) {
    List<Usage> usages = new ArrayList<>();
    for (Connection connection : connections) {
      if (!connection.isKilled() && connection.attachment() instanceof Client client) {
        usages.add(new Usage(connection, client.session(), client.session().heldBytes()));
      }
    }
    usages.sort(
        Comparator.comparing(
                (Usage usage) -> usage.session.noEvict() || usage.bytes <= ClientBudget.SMALL_BYTES)
            .thenComparingLong(usage -> -usage.bytes));
    return usages;
  }

  /** Returns {@code maxmemory-clients} in bytes, or 0 if only the node's memory limits clients. */
  private long limit() {
    String text = settings.text("maxmemory-clients");
    long bytes =
        text.endsWith("%")
            ? settings.number("maxmemory")
                / 100
                * Integer.parseInt(text.substring(0, text.length() - 1))
            : Long.parseLong(text);
    return bytes == 0 ? 0 : Math.max(MIN_BYTES, bytes);
  }
}
