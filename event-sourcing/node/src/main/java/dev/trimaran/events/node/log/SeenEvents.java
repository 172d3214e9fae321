package dev.trimaran.events.node.log;

import dev.trimaran.base.Checks;
import dev.trimaran.events.client.log.SeenEvent;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.Claim;
import io.grpc.Context;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Rejects the requests of a client that has seen an event which the store has since lost.
 *
 * <p>A store loses events only in a restore or a recovery, and both restart the node. During one
 * start, called an <em>incarnation</em>, the log only grows. This has two consequences:
 *
 * <ol>
 *   <li>A check before a write is proposed still holds when the write is applied, so the Raft log
 *       needs no record of it.
 *   <li>An event that this incarnation has returned or checked needs no further lookup. Responses
 *       name the incarnation, and the client sends it back with the event. The log is therefore
 *       read only after a client has changed nodes, or the node has restarted.
 * </ol>
 */
final class SeenEvents {

  /** A client usually sends one event, and a few while it changes nodes. */
  private static final int MAX_EVENTS = 64;

  private static final CompletableFuture<?> PASSED = CompletableFuture.completedFuture(true);

  /** Waits until this node has applied every event that has been acknowledged to any client. */
  interface CatchUp {
    void await() throws InterruptedException, ExecutionException;
  }

  private final EventLogContext context;
  private final CatchUp catchUp;

  /** Never 0, which clients take for a server that does not check. */
  private final long incarnation;

  SeenEvents(EventLogContext context, CatchUp catchUp) {
    this.context = context;
    this.catchUp = catchUp;
    this.incarnation = context.randomness().nextLong() | 1;
  }

  long incarnation() {
    return incarnation;
  }

  /** Throws unless the store has all the events. May wait for the leader and for the disk. */
  void check(List<SeenEvent> seen) throws IOException, InterruptedException, ExecutionException {
    checkCount(seen);
    for (SeenEvent event : seen) {
      if (!isKnown(event) && !isInLog(event)) {
        throw Failures.lostEvents(event.getPosition());
      }
    }
  }

  /** Like {@link #check}, but for a thread that serves sockets. */
  CompletableFuture<?> checkWithoutBlocking(List<SeenEvent> seen) {
    checkCount(seen);
    if (seen.stream().allMatch(this::isKnown)) {
      return PASSED;
    }
    var checked = new CompletableFuture<Boolean>();
    Replies.inBackground(
        () -> context.memory().deletion(0), // A full node still accepts some appends.
        checked::completeExceptionally,
        () -> {
          try {
            check(seen);
            checked.complete(true);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            checked.completeExceptionally(EventLogFailures.unavailable("this node is stopping"));
          } catch (IOException | ExecutionException | RuntimeException e) {
            checked.completeExceptionally(e);
          }
        });
    return checked;
  }

  private static void checkCount(List<SeenEvent> seen) {
    Checks.argument(
        seen.size() <= MAX_EVENTS, "a request may list at most " + MAX_EVENTS + " seen events");
  }

  private boolean isKnown(SeenEvent event) {
    return event.getIncarnation() == incarnation && isApplied(event);
  }

  private boolean isApplied(SeenEvent event) {
    return event.getPosition() < context.reader().nextPosition();
  }

  private boolean isInLog(SeenEvent event)
      throws IOException, InterruptedException, ExecutionException {
    Checks.argument(event.getPosition() >= 0, "the position of a seen event must not be negative");
    EventId id = EventMessages.id(event.getId());
    if (!isApplied(event)) {
      catchUp.await(); // Only the leader knows whether the event is lost or this node is behind.
    }
    return isApplied(event) && id.equals(idAt(event.getPosition()));
  }

  private EventId idAt(long position) throws IOException, InterruptedException {
    try (Claim claim = context.memory().pages().newClaim()) {
      return claim.read(
          1, bytes -> context.reader().idAt(position), id -> 0, Context.current()::isCancelled);
    }
  }
}
