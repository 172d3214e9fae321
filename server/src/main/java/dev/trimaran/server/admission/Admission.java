package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryGuard;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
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
  final MemoryGuard guard;
  final MessagePool buffers;
  final MessagePool heap;
  final UploadTurns turns;

  final int maxStreams;

  private final int maxConnections;
  private final MemoryPool pool;
  private final List<MemoryPool> transportPools;

  // Guarded by this. Both sets are ordered from the oldest connection to the newest.
  private final SequencedSet<ClientConnection> clients = new LinkedHashSet<>();
  private final SequencedSet<ClientConnection> probes = new LinkedHashSet<>();
  private long rejected;
  private long lastWarningNanos = System.nanoTime() - WARN_AGAIN_NANOS;
  private long lastEvictionNanos = lastWarningNanos;

  public Admission(MemoryAccount memory) {
    this(memory, Integer.MAX_VALUE);
  }

  /** Also closes every new connection while {@code maxConnections} are open. */
  public Admission(MemoryAccount memory, int maxConnections) {
    this(memory, maxConnections, Integer.MAX_VALUE);
  }

  /** Also limits the streams of each HTTP/2 connection. */
  public Admission(MemoryAccount memory, int maxConnections, int maxStreams) {
    this.memory = memory;
    this.maxStreams = maxStreams;
    this.maxConnections = maxConnections;
    guard = guardOf(memory);
    pool = memory.pool(Purpose.CONNECTIONS);
    buffers = new MessagePool(memory, Purpose.RECEIVE_BUFFERS);
    heap = new MessagePool(memory, Purpose.REQUESTS);
    turns = new UploadTurns(heap.pool, guard);
    transportPools = List.of(buffers.pool, heap.pool, memory.pool(Purpose.SEND_BUFFERS));
  }

  /**
   * Returns an account's guard, which uses the system's clock unless a role has supplied another.
   */
  public static MemoryGuard guardOf(MemoryAccount memory) {
    return memory.guard(
        System::nanoTime,
        (delay, task) ->
            CompletableFuture.delayedExecutor(
                    delay.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                .execute(task));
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
    var connection = new ClientConnection(this, channel, !isClient, bytes);
    if (isClient) {
      clients.add(connection);
    } else {
      reportRejection();
      makeRoomForProbe();
      probes.add(connection);
    }
    pool.add(bytes);
    channel.pipeline().addFirst(connection);
    channel.closeFuture().addListener(_ -> closed(connection, bytes));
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
    boolean isCrowded = clients.size() >= memory.plan().heapBytes() / HEAP_BYTES_PER_CONNECTION;
    long maxBytes = memory.keptBytes(isCrowded ? Purpose.REQUESTS : Purpose.CONNECTIONS);
    if (pool.usedBytes() + bytes > maxBytes
        || (hasManyCalls() && heap.pool.availableEssentialBytes() < 3 * halfReserveBytes())
        || !pool.fits(bytes)) {
      pool.countDenial();
      return false;
    }
    return true;
  }

  /**
   * Returns the bytes of open calls and small requests on all ports. Large requests have a limit of
   * their own.
   */
  long callBytes() {
    return heap.pool.smallBytes();
  }

  /** Returns whether requests use so little that even their guaranteed minimum has room. */
  boolean isQuiet() {
    return heap.pool.usedBytes() < Part.QUIET.of(memory.plan().workBytes());
  }

  /** Returns whether a reservation of this size leaves the node quiet, and needs no reserve. */
  boolean canSpare(long bytes) {
    long workBytes = memory.plan().workBytes();
    return heap.pool.usedBytes() + bytes < Part.QUIET.of(workBytes)
        && heap.pool.availableBytes() > Part.AMPLE.of(workBytes)
        && !heap.hasWaiters();
  }

  /**
   * While this is true, new streams leave all memory for small reservations to short calls, and new
   * connections leave half of it.
   */
  boolean hasManyCalls() {
    return callBytes() > Part.MANY_CALLS.of(memory.plan().workBytes());
  }

  /** The reserves for small and for essential reservations each have twice this size. */
  long halfReserveBytes() {
    return Part.HALF_RESERVE.of(memory.plan().workBytes());
  }

  boolean hasTooManyCalls() {
    return callBytes() > memory.keptBytes(Purpose.REQUESTS);
  }

  synchronized void reportEviction() {
    long now = System.nanoTime();
    if (now - lastEvictionNanos >= WARN_AGAIN_NANOS) {
      lastEvictionNanos = now;
      LOG.warn("closing client connections: {}", pool.describeLimit());
    }
  }

  boolean hasExcess() {
    return transportPools.stream().anyMatch(each -> each.excessBytes() > 0);
  }

  /** Returns a number that changes whenever a client sends or receives data. */
  public synchronized long traffic() {
    return clients.stream().mapToLong(ClientConnection::traffic).sum();
  }

  private void reportRejection() {
    rejected++;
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
