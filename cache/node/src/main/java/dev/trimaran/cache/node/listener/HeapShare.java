package dev.trimaran.cache.node.listener;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The cache's view of its node's {@link MemoryAccount}. The event loop counts the memory of clients
 * in a plain field, and publishes it in steps, so that small requests do not touch the account.
 * Only the limits and {@link #account} may be read on other threads.
 */
public final class HeapShare {

  /** The maximum difference between the clients' memory and its size in the account. */
  private static final long MAX_UNPUBLISHED_BYTES = 256 << 10;

  private final MemoryAccount account;
  private final MemoryPool clients;
  private final Reservation entries;
  private final Reservation held;
  private LongSupplier stored = () -> 0;
  private long heldBytes;
  private long publishedBytes;
  private long queued;

  public HeapShare(MemoryAccount account) {
    this.account = account;
    clients = account.pool(Purpose.CACHE_CLIENTS);
    entries = account.pool(Purpose.CACHE_DATA).newReservation();
    held = clients.newReservation();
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

  /** Returns whether clients may use this many more bytes now. Reserves nothing. */
  public boolean hasRoom(long additionalBytes) {
    publish();
    if (additionalBytes <= clients.availableBytes()) {
      return true;
    }
    clients.countDenial();
    return false;
  }

  /** Counts more memory of clients, even beyond the limit. The argument may be negative. */
  public void add(long bytes) {
    heldBytes += bytes;
    if (Math.abs(heldBytes - publishedBytes) > MAX_UNPUBLISHED_BYTES) {
      publish();
    }
  }

  /** Sets the total size of all queued requests in bytes. */
  public void queued(long now) {
    add(now - queued);
    queued = now;
  }

  /** Updates the account with the current sizes of the entries and of the clients' memory. */
  public void publish() {
    entries.set(stored.getAsLong());
    held.set(heldBytes);
    publishedBytes = heldBytes;
  }
}
