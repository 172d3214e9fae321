package dev.trimaran.cache.node.listener;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.cache.core.protocol.reply.Chunks;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The cache's view of its node's {@link MemoryAccount}. The event loop counts the memory of clients
 * in a plain field, and publishes it in steps, so that small requests do not touch the account.
 * Only the limits and {@link #account} may be read on other threads.
 */
public final class HeapShare implements ClientBudget {

  /** Disconnects clients; see {@link ClientBudget#reclaim}. */
  public interface Reclaimer {
    void reclaim(long bytes, long ownBytes);
  }

  private static final long MAX_SPARE_BYTES = 16 << 20;

  /** The maximum difference between the clients' memory and its size in the account. */
  private static final long MAX_UNPUBLISHED_BYTES = 256 << 10;

  private final MemoryAccount account;
  private final MemoryPool clients;
  private final Reservation entries;
  private final Reservation held;
  private LongSupplier stored = () -> 0;
  private final Chunks chunks;
  private Reclaimer reclaimer = (bytes, ownBytes) -> {};

  /**
   * All memory of clients: {@link #connectionBytes}, {@link #retainedBytes}, requests and replies.
   */
  private long heldBytes;

  private long connectionBytes;
  private long retainedBytes;
  private long publishedBytes;

  /** The free memory as of the last {@link #publish}. */
  private long availableBytes;

  public HeapShare(MemoryAccount account) {
    this.account = account;
    clients = account.pool(Purpose.CACHE_CLIENTS);
    entries = account.pool(Purpose.CACHE_DATA).newReservation();
    held = clients.newReservation();
    chunks = new Chunks(this, spareBytes());
    availableBytes = clients.availableBytes();
  }

  /** Creates a share with an account of its own, for the given number of heap bytes. */
  public HeapShare(long heapBytes) {
    this(new MemoryAccount(MemoryPlan.of(heapBytes, Set.of(Purpose.CACHE_DATA))));
  }

  /** Returns a share that covers the whole heap. */
  public static HeapShare whole() {
    return new HeapShare(Runtime.getRuntime().maxMemory());
  }

  public MemoryAccount account() {
    return account;
  }

  /** Sets the supplier of the entries' current size in bytes. */
  public void entries(LongSupplier now) {
    stored = now;
  }

  /**
   * Returns the maximum total size of the entries in bytes, even if {@code maxmemory} is higher.
   */
  public long forEntries() {
    return account.plan().cacheBytes();
  }

  /**
   * Returns the maximum number of bytes that one client can make the process allocate for its
   * queued requests, for one reply, or for one string value.
   */
  public long forClient() {
    return forEntries() / 3;
  }

  /** Returns how much memory reusable request buffers, and likewise reply buffers, may keep. */
  long spareBytes() {
    return Math.min(MAX_SPARE_BYTES, Part.CACHE_SPARE_BUFFERS.of(account.plan().workBytes()));
  }

  /** Creates a buffer for a client's replies. */
  public Reply newReply() {
    return new Reply(forClient(), chunks);
  }

  long chunkBytes() {
    return chunks.usedBytes();
  }

  public long heldBytes() {
    return heldBytes;
  }

  /** Returns an estimate of the free memory that does not read the account. */
  public long availableBytes() {
    return Math.max(0, availableBytes + publishedBytes - heldBytes);
  }

  /** Returns how much memory clients must free because the node is beyond its limit. */
  public long excessBytes() {
    publish();
    return clients.excessBytes();
  }

  public void reclaimer(Reclaimer value) {
    reclaimer = value;
  }

  @Override
  public boolean reclaim(long bytes, long ownBytes) {
    reclaimer.reclaim(bytes, ownBytes);
    return hasRoom(bytes);
  }

  @Override
  public boolean isTight() {
    long buffered = heldBytes - connectionBytes - retainedBytes;
    return buffered > availableBytes() && buffered > Part.QUIET.of(account.plan().workBytes());
  }

  /** Idle clients may keep only half of the memory, because nothing makes them release it. */
  @Override
  public boolean mayRetain(long bytes) {
    return hasRoom(retainedBytes + 2 * bytes);
  }

  @Override
  public void retain(long bytes) {
    retainedBytes += bytes;
    add(bytes);
  }

  /**
   * Connections leave a quarter for requests, and may use the reserve so that operators can
   * connect.
   */
  boolean mayConnect(long bytes) {
    publish();
    long allowance = Math.max(clients.allowanceBytes(), Part.IDLE.of(account.plan().workBytes()));
    if (connectionBytes + bytes > Part.IDLE.of(allowance)) {
      clients.countDenial();
      return false;
    }
    boolean fits = clients.tryReserveEssential(bytes);
    if (fits) {
      clients.release(bytes);
    }
    return fits;
  }

  void countConnection(long bytes) {
    connectionBytes += bytes;
    add(bytes);
  }

  @Override
  public boolean hasRoomForSmall(long bytes) {
    if (bytes <= availableBytes()) {
      return true;
    }
    publish();
    boolean fits = clients.tryReserve(bytes);
    if (fits) {
      clients.release(bytes);
    }
    return fits;
  }

  @Override
  public boolean hasRoom(long additionalBytes) {
    if (additionalBytes <= SMALL_BYTES
        && availableBytes() > Part.AMPLE.of(account.plan().workBytes())) {
      return true; // The estimate suffices, because add() renews it long before this much is used.
    }
    publish();
    if (additionalBytes <= availableBytes) {
      return true;
    }
    clients.countDenial();
    return false;
  }

  @Override
  public void add(long bytes) {
    heldBytes += bytes;
    if (Math.abs(heldBytes - publishedBytes) > MAX_UNPUBLISHED_BYTES) {
      publish();
    }
  }

  /** Updates the account with the current sizes of the entries and of the clients' memory. */
  public void publish() {
    entries.set(stored.getAsLong());
    held.set(heldBytes);
    publishedBytes = heldBytes;
    availableBytes = clients.availableBytes();
  }
}
