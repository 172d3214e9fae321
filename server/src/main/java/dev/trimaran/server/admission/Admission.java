package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Admits the connections and requests of one port. This class is thread-safe. */
public final class Admission {

  /** The number of connections that a port admits whatever the clients of other ports use. */
  static final int GUARANTEED_CONNECTIONS = 16;

  /** The number of connections beyond the limit, each of which may send one GET request. */
  static final int PROBE_CONNECTIONS = 16;

  /** An otherwise empty node admits one connection for this much heap. */
  private static final int HEAP_BYTES_PER_CONNECTION = 128 << 10;

  /** An idle connection measures 8 KiB. The rest is for header tables and line buffers. */
  private static final int CONNECTION_BYTES = 16 << 10;

  /** TLS measures 5 KiB. The rest is for a client certificate. */
  private static final int TLS_BYTES = 10 << 10;

  private static final long WARN_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

  final MemoryAccount memory;
  final MemoryQueue buffers;
  final MemoryQueue heap;

  private final int maxConnections;
  private final MemoryPool pool;
  private final List<MemoryPool> transportPools;

  // Guarded by this. Both sets are ordered from the oldest connection to the newest.
  private final SequencedSet<ClientConnection> clients = new LinkedHashSet<>();
  private final SequencedSet<ClientConnection> probes = new LinkedHashSet<>();
  private boolean isSheddingScheduled;
  private long rejected;
  private long lastWarningNanos = System.nanoTime() - WARN_AGAIN_NANOS;

  public Admission(MemoryAccount memory) {
    this(memory, Integer.MAX_VALUE);
  }

  /** Also closes every new connection while {@code maxConnections} are open. */
  public Admission(MemoryAccount memory, int maxConnections) {
    this.memory = memory;
    this.maxConnections = maxConnections;
    pool = memory.pool(Purpose.CONNECTIONS);
    buffers = new MemoryQueue(memory, Purpose.RECEIVE_BUFFERS);
    heap = new MemoryQueue(memory, Purpose.REQUESTS);
    transportPools = List.of(buffers.pool, heap.pool, memory.pool(Purpose.SEND_BUFFERS));
  }

  /**
   * Adds a {@link ClientConnection} to a new channel, or closes the channel and returns false.
   * Beyond the memory limit, a new connection replaces the oldest one of the reserve for probes, so
   * idle clients cannot occupy that reserve.
   */
  public synchronized boolean admit(Channel channel, boolean hasTls) {
    if (clients.size() >= maxConnections) {
      channel.close();
      return false;
    }
    int bytes = hasTls ? CONNECTION_BYTES + TLS_BYTES : CONNECTION_BYTES;
    boolean isClient = hasFewClients() || (hasRoom(bytes) && FileLimit.INSTANCE.tryAcquire());
    var connection = new ClientConnection(this, channel, !isClient);
    if (isClient) {
      clients.add(connection);
      scheduleShedding(channel.eventLoop());
    } else {
      reportRejection();
      makeRoomForProbe();
      probes.add(connection);
    }
    pool.add(bytes);
    channel.pipeline().addFirst(connection);
    channel.closeFuture().addListener(unused -> closed(connection, bytes));
    return true;
  }

  synchronized boolean hasFewClients() {
    return clients.size() < GUARANTEED_CONNECTIONS;
  }

  private void makeRoomForProbe() {
    if (probes.size() >= PROBE_CONNECTIONS) {
      ClientConnection oldest =
          probes.stream()
              .filter(each -> each.openCalls() == 0)
              .findFirst()
              .orElse(probes.getFirst());
      probes.remove(oldest);
      oldest.abort();
    }
  }

  private synchronized void closed(ClientConnection connection, int bytes) {
    clients.remove(connection);
    probes.remove(connection);
    pool.release(bytes);
    connection.release();
  }

  private boolean hasRoom(int bytes) {
    long limit = memory.limitBytes(Purpose.Kind.WORK);
    boolean isCrowded = clients.size() >= memory.plan().heapBytes() / HEAP_BYTES_PER_CONNECTION;
    if (pool.usedBytes() + bytes > (isCrowded ? limit / 2 : maxConnectionBytes())
        || (hasManyCalls() && heap.pool.availableEssentialBytes() < 3 * halfReserveBytes())
        || !pool.tryReserve(bytes)) {
      return false;
    }
    pool.release(bytes); // The caller counts connections of all kinds in the same way.
    return true;
  }

  /** Connections leave half of the planned work share to their own requests and to other roles. */
  private long maxConnectionBytes() {
    long limit = memory.limitBytes(Purpose.Kind.WORK);
    return Math.max(limit / 2, limit - memory.plan().workBytes() / 2);
  }

  /**
   * Returns the bytes of open calls and small requests on all ports. Large requests have a limit of
   * their own.
   */
  private long callBytes() {
    return heap.pool.smallBytes();
  }

  /** Returns whether requests use so little that even their guaranteed minimum has room. */
  boolean isQuiet() {
    return heap.pool.usedBytes() < memory.plan().workBytes() / 64;
  }

  /** Returns whether a reservation of this size leaves the node quiet, and needs no reserve. */
  boolean canSpare(long bytes) {
    long workBytes = memory.plan().workBytes();
    return heap.pool.usedBytes() + bytes < workBytes / 64
        && heap.pool.availableBytes() > workBytes / 4
        && !heap.hasWaiters();
  }

  /**
   * While this is true, new streams leave all memory for small reservations to short calls, and new
   * connections leave half of it.
   */
  boolean hasManyCalls() {
    return callBytes() > memory.plan().workBytes() / 8;
  }

  /** The reserves for small and for essential reservations each have twice this size. */
  long halfReserveBytes() {
    return memory.plan().workBytes() / 32;
  }

  boolean hasTooManyCalls() {
    return callBytes() > memory.limitBytes(Purpose.Kind.WORK) / 2;
  }

  private void scheduleShedding(EventExecutor loop) {
    if (!isSheddingScheduled && !clients.isEmpty()) {
      isSheddingScheduled = true;
      var unused = loop.schedule(() -> shed(loop), 1, TimeUnit.SECONDS);
    }
  }

  /**
   * Closes connections after stored data has taken back the memory that they and their calls
   * borrowed. The connections with the most calls go first, and then the newest.
   */
  private synchronized void shed(EventExecutor loop) {
    isSheddingScheduled = false;
    long callExcess = hasTooManyCalls() ? heap.pool.excessBytes() : 0;
    long connectionExcess = Math.min(pool.excessBytes(), pool.usedBytes() - maxConnectionBytes());
    if (callExcess > 0 || connectionExcess > 0) {
      record Holder(ClientConnection connection, long bytes) {}
      List<Holder> holders =
          clients.reversed().stream()
              .map(each -> new Holder(each, each.callBytes()))
              .sorted(Comparator.comparingLong(Holder::bytes).reversed())
              .toList();
      int closed = 0;
      for (Holder holder : holders) {
        if ((callExcess > 0 && holder.bytes > MemoryPool.SMALL_BYTES)
            || (connectionExcess > 0 && holders.size() - closed > GUARANTEED_CONNECTIONS)) {
          holder.connection.abort();
          callExcess -= holder.bytes;
          connectionExcess -= CONNECTION_BYTES;
          closed++;
        }
      }
      if (closed > 0) {
        LOG.warn("closed {} client connections: {}", closed, pool.describeLimit());
      }
    }
    scheduleShedding(loop);
  }

  /** Returns whether a request waits for memory, or no large request or reply would get any. */
  boolean isShortOfMemory() {
    return buffers.hasWaiters() || heap.hasWaiters() || isExhausted();
  }

  boolean isExhausted() {
    return transportPools.stream().anyMatch(each -> each.availableBytes() == 0);
  }

  boolean hasExcess() {
    return transportPools.stream().anyMatch(each -> each.excessBytes() > 0);
  }

  long denials() {
    return transportPools.stream().mapToLong(MemoryPool::denials).sum();
  }

  /** Returns a number that changes whenever a client sends or receives data. */
  public synchronized long traffic() {
    return clients.stream().mapToLong(ClientConnection::traffic).sum();
  }

  private void reportRejection() {
    rejected++;
    pool.countDenial();
    long now = System.nanoTime();
    if (now - lastWarningNanos >= WARN_AGAIN_NANOS) {
      lastWarningNanos = now;
      LOG.warn(
          "rejected {} client connections so far, except for probes: {} are open on this port, the"
              + " limit of open files is {} ({} reserved for the node), and connections use {} MiB of"
              + " the heap; raise the limit of open files (ulimit -n) or the heap size, or look for"
              + " clients that leak connections",
          rejected,
          clients.size(),
          FileLimit.INSTANCE.maxFiles(),
          FileLimit.RESERVED_FILES,
          pool.usedBytes() >> 20);
    }
  }
}
