package dev.trimaran.events.node.budget;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryGuard;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.Clock;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The budgets that all services of one event store share. This class is thread-safe. */
public final class CallMemory {

  /** A page or a message up to this size is never delayed. The number of open calls bounds them. */
  public static final int TINY_BYTES = 4 << 10;

  /** The stack of a waiting virtual thread, and the objects of its call. */
  private static final int THREAD_BYTES = 4 << 10;

  private final MemoryAccount account;
  private final Budget pages;
  private final Budget targets;
  private final Budget sendBuffers;
  private final Budget received;
  private final Budget writes;
  private final Budget subscribers;
  private final Budget tasks;
  private final Budget messages;

  public CallMemory(MemoryAccount account, Clock clock) {
    this.account = account;
    MemoryGuard guard =
        account.guard(
            clock::nanoTime,
            (delay, task) ->
                CompletableFuture.delayedExecutor(
                        delay.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                    .execute(task));
    pages = new Budget(account, guard, Purpose.EVENT_CALLS, Part.EVENT_PAGES, "a page of events");
    targets =
        new Budget(
            account, guard, Purpose.EVENT_CALLS, Part.EVENT_LINK_TARGETS, "the target of a link");
    sendBuffers =
        new Budget(account, guard, Purpose.SEND_BUFFERS, Part.EVENT_RESPONSES, "a response");
    received = new Budget(account, guard, Purpose.EVENT_CALLS, Part.EVENTS_RECEIVED, "an append");
    writes = new Budget(account, guard, Purpose.EVENT_CALLS, Part.EVENT_WRITES, "an append");
    subscribers =
        new Budget(
            account, guard, Purpose.EVENT_CALLS, Part.EVENT_SUBSCRIBERS, "a reader and its filter");
    tasks = new Budget(account, guard, Purpose.EVENT_CALLS, Part.EVENT_TASKS, "a request");
    messages =
        new Budget(
            account, guard, Purpose.EVENT_CALLS, Part.EVENT_MESSAGES, "unacknowledged messages");
  }

  public MemoryAccount account() {
    return account;
  }

  /** Returns the budget for events that have been read but not sent. */
  public Budget pages() {
    return pages;
  }

  /** Returns the budget for events that a call reads while it holds a page of links. */
  public Budget targets() {
    return targets;
  }

  /** Returns the budget for responses that clients have not read. */
  public Budget sendBuffers() {
    return sendBuffers;
  }

  /** Returns the budget for the delivery state of persistent subscriptions. */
  public Budget messages() {
    return messages;
  }

  /** Returns the budget for calls that can stay open. See {@link #subscriber}. */
  public Budget subscribers() {
    return subscribers;
  }

  public PendingAppend newAppend() {
    return new PendingAppend(received, writes, pages);
  }

  /** Returns whether a client that already has appends in progress should wait for them. */
  public boolean isShortForAppends() {
    return received.freeBytes() < received.limitBytes() / 2;
  }

  /** Reserves a thread and more bytes for a call that can stay open, or throws. */
  public Claim subscriber(long bytes) {
    if (THREAD_BYTES + bytes > subscribers.unusedBytes()) {
      throw subscribers.busy(THREAD_BYTES + bytes);
    }
    Claim claim = subscribers.newClaim();
    claim.reserve(THREAD_BYTES + bytes);
    return claim;
  }

  /** Reserves a thread and more bytes for work that can outlast its canceled call, or throws. */
  public Claim task(long bytes) {
    Claim claim = tasks.newClaim();
    claim.reserve(THREAD_BYTES + bytes);
    return claim;
  }

  /** Like {@link #task}, but a request of ordinary size may use the reserve of a full node. */
  public Claim deletion(long bytes) {
    Claim claim = tasks.newClaim();
    return bytes <= MemoryPool.SMALL_BYTES && claim.tryReserveEssential(THREAD_BYTES + bytes)
        ? claim
        : task(bytes);
  }

  /** Waits for a send buffer for the only response of the current gRPC call, or throws. */
  public void awaitReply(long bytes) throws InterruptedException {
    if (bytes > TINY_BYTES) {
      untilCallEnds().await(bytes, Context.current()::isCancelled);
    }
  }

  /** Like {@link #awaitReply}, but does not wait. A write calls this before it takes effect. */
  public void reserveReply(long bytes) {
    if (bytes > TINY_BYTES) {
      untilCallEnds().reserve(bytes);
    }
  }

  /** gRPC cancels the context of a call after the last byte, even if the call has succeeded. */
  private Claim untilCallEnds() {
    Claim claim = sendBuffers.newClaim();
    Context.current().addListener(ended -> claim.close(), Runnable::run);
    return claim;
  }
}
