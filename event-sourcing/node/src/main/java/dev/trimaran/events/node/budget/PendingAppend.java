package dev.trimaran.events.node.budget;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The memory of one append, from its first event until its result. An append needs three copies:
 * its events, the encoded command, and Raft's entry. Events are accepted only while the other two
 * copies would fit once the current reads and writes have ended, so the append that was accepted
 * last can always be written.
 */
public final class PendingAppend {

  private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(true);

  /** The objects of an event, a write or a check. */
  private static final int ITEM_BYTES = 160;

  private static final int ENCODED_ITEM_BYTES = 32;

  /** Memory is reserved in advance, so that most small events do not touch the account. */
  private static final int MAX_SPARE_BYTES = 8 << 10;

  private final Budget received;
  private final Budget writes;
  private final Budget pages;
  private final Claim events;
  private long encodedBytes;

  /** The part of {@link #events} that is reserved for events that have not arrived yet. */
  private long spareBytes;

  private volatile boolean isWriting;
  private CompletableFuture<?> submitted = DONE;

  PendingAppend(Budget received, Budget writes, Budget pages) {
    this.received = received;
    this.writes = writes;
    this.pages = pages;
    this.events = received.newClaim();
  }

  /** Returns the heap for an event, a write or a check that has this many bytes in its request. */
  public static long itemBytes(long bytes) {
    return ITEM_BYTES + HeapSizes.ofArray(bytes);
  }

  /** Reserves memory for one event, write or check, or throws a {@link BusyException}. */
  public void reserve(long bytes) {
    reserve(itemBytes(bytes), ENCODED_ITEM_BYTES + bytes);
  }

  /** Reserves memory for objects that add {@code commandBytes} to the command, or throws. */
  public void reserve(long heapBytes, long commandBytes) {
    encodedBytes += commandBytes;
    if (heapBytes <= spareBytes) {
      spareBytes -= heapBytes;
      return;
    }
    long needed = heapBytes + 2 * HeapSizes.ofArray(encodedBytes);
    if (encodedBytes > MemoryPool.SMALL_BYTES
        && needed > received.obtainableBytes() + writes.usedBytes() + pages.usedBytes()) {
      throw received.busy(events.bytes() + needed);
    }
    long spare = Math.min(MAX_SPARE_BYTES, events.bytes() / 2);
    events.reserve(heapBytes - spareBytes + spare);
    spareBytes = spare;
  }

  /** Records that the client has yet to finish the append. See {@link Claim#awaitClient}. */
  public void awaitClient(Consumer<BusyException> evict) {
    if (events.bytes() > CallMemory.TINY_BYTES / 4) {
      events.awaitClient(evict);
    }
  }

  /** Releases the memory, unless a write in progress still references the events. */
  public void abandon() {
    if (!isWriting) {
      events.close();
    }
  }

  /** Writes as soon as the copies fit, and releases all memory when the write has ended. */
  public <R> CompletableFuture<R> write(Supplier<CompletableFuture<R>> write) {
    return writeAfter(DONE, write);
  }

  /** Like {@link #write}, but not before the {@link #submitted} future of an earlier append. */
  public <R> CompletableFuture<R> writeAfter(
      CompletableFuture<?> earlier, Supplier<CompletableFuture<R>> write) {
    isWriting = true;
    events.clientResponded();
    long largeBytes = events.bytes() > MemoryPool.TINY_BYTES ? events.bytes() : 0;
    received.markLarge(largeBytes);
    Claim copies = writes.newClaim();
    long bytes = encodedBytes > MemoryPool.SMALL_BYTES ? 2 * HeapSizes.ofArray(encodedBytes) : 0;
    CompletableFuture<R> result;
    if (earlier.isDone() && (bytes == 0 || copies.tryReserve(bytes))) {
      result = submit(copies, write);
    } else {
      CompletableFuture<CompletableFuture<R>> delayed =
          earlier.handleAsync(
              (_, failure) -> {
                await(copies, bytes);
                return submit(copies, write);
              },
              Context.current().fixedContextExecutor(Thread::startVirtualThread));
      submitted = delayed;
      result = delayed.thenCompose(started -> started);
    }
    return result.whenComplete((_, failure) -> {
      received.markLarge(-largeBytes);
      copies.close();
      events.close();
    });
  }

  /** Returns a future that completes when the write has started or has been rejected. */
  public CompletableFuture<?> submitted() {
    return submitted;
  }

  private void await(Claim copies, long bytes) {
    try {
      copies.await(bytes, Policy.REQUEST_WAIT, Context.current()::isCancelled);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw writes.busy(bytes);
    }
  }

  private static <R> CompletableFuture<R> submit(
      Claim copies, Supplier<CompletableFuture<R>> write) {
    copies.release(copies.bytes() / 2); // Raft reserves its own copy.
    try {
      return write.get();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
