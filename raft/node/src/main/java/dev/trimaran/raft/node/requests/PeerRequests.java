package dev.trimaran.raft.node.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.node.wire.Frame;
import dev.trimaran.raft.node.wire.FrameCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends application requests directly to peers, without going through the Raft log, and handles the
 * responses. Runs on the node's main event loop.
 */
public final class PeerRequests {

  /** A request that the application on this node sends to a peer. */
  public record Request(
      NodeId peer, byte[] payload, long timeoutNanos, CompletableFuture<byte[]> answer) {

    public static Request of(NodeId peer, byte[] payload, Duration timeout) {
      return new Request(peer, payload, Durations.nanos(timeout), new CompletableFuture<>());
    }
  }

  private record PendingRequest(
      NodeId peer, long deadlineNanos, CompletableFuture<byte[]> answer) {}

  private static final int MAX_PENDING = 65_536;

  /** A node with more pending requests is busy, and does not search them for the first deadline. */
  private static final int MAX_IDLE_PENDING = 32;

  private final World world;
  private final NodeId self;
  private final FrameCodec codec;
  private final int maxBytes;
  private final Executor loop;
  private final Failures failures;
  private final Map<Long, PendingRequest> pending = new HashMap<>();
  private BiFunction<NodeId, byte[], CompletableFuture<byte[]>> handler =
      (from, payload) ->
          CompletableFuture.failedFuture(
              new IllegalStateException("this node has no handler for requests"));
  private final Map<Long, Request> held = new LinkedHashMap<>();
  private boolean isHeld;
  private long lastId;

  public PeerRequests(NodeContext context, FrameCodec codec) {
    this.world = context.world();
    this.self = context.config().self();
    this.codec = codec;
    this.maxBytes = context.config().limits().maxAskBytes();
    this.loop = context.inbox();
    this.failures = context.failures();
  }

  public void handler(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> newHandler) {
    handler = newHandler;
  }

  public void ask(Request request) {
    if (pending.size() >= MAX_PENDING) {
      fail(
          request.answer(),
          Failure.OVERLOADED,
          "too many requests to peers are pending; try again later");
      return;
    }
    long id = ++lastId;
    long deadline = world.clock().nanoTime() + request.timeoutNanos();
    pending.put(id, new PendingRequest(request.peer(), deadline, request.answer()));
    if (request.peer().equals(self)) {
      answer(self, new Frame.Ask(id, request.payload()));
    } else if (isHeld) {
      held.put(id, request);
    } else {
      send(id, request);
    }
  }

  /** Holds back requests to peers until {@link #release} is called. Their timeouts keep running. */
  public void hold() {
    isHeld = true;
  }

  public void release() {
    isHeld = false;
    held.keySet().retainAll(pending.keySet());
    held.forEach(this::send);
    held.clear();
  }

  private void send(long id, Request request) {
    if (!world.network().send(request.peer(), codec.encode(new Frame.Ask(id, request.payload())))) {
      pending.remove(id);
      fail(request.answer(), Failure.TIMEOUT, "node " + request.peer() + " cannot be reached");
    }
  }

  /** Responds to a peer's request. */
  @SuppressWarnings("CatchingUnchecked") // the exception is sent to the peer as the response
  public void answer(NodeId from, Frame.Ask ask) {
    CompletableFuture<byte[]> answer;
    try {
      answer = handler.apply(from, ask.question());
    } catch (RuntimeException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    answer.whenComplete((bytes, failure) -> reply(from, ask.id(), bytes, failure));
  }

  /** Handles a peer's response. */
  public void onResponse(NodeId from, Frame.Answer answer) {
    PendingRequest request = pending.get(answer.id());
    if (request == null || !request.peer().equals(from)) {
      return;
    }
    pending.remove(answer.id());
    if (answer.failed()) {
      String message = new String(answer.answer(), UTF_8);
      fail(request.answer(), Failure.TIMEOUT, "node " + from + " could not answer: " + message);
    } else {
      request.answer().complete(answer.answer());
    }
  }

  public void tick() {
    if (pending.isEmpty()) {
      return;
    }
    long now = world.clock().nanoTime();
    List<PendingRequest> expired = new ArrayList<>();
    pending
        .values()
        .removeIf(request -> {
          boolean isExpired = now - request.deadlineNanos() >= 0;
          if (isExpired) {
            expired.add(request);
          }
          return isExpired;
        });
    for (PendingRequest request : expired) {
      fail(request.answer(), Failure.TIMEOUT, "no answer from node " + request.peer() + " in time");
    }
  }

  public boolean mayExpireBefore(long nanos) {
    if (pending.size() > MAX_IDLE_PENDING) {
      return true;
    }
    for (PendingRequest request : pending.values()) {
      if (request.deadlineNanos() - nanos < 0) {
        return true;
      }
    }
    return false;
  }

  public void stop(String message) {
    pending.values().forEach(request -> fail(request.answer(), Failure.STOPPED, message));
    pending.clear();
  }

  /** Sends a response. Thread-safe. */
  private void reply(NodeId to, long id, byte @Nullable [] bytes, @Nullable Throwable failure) {
    Frame.Answer answer;
    if (failure != null || bytes == null) {
      answer = new Frame.Answer(id, true, String.valueOf(failure).getBytes(UTF_8));
    } else if (bytes.length > maxBytes) {
      String message = "the response exceeds " + maxBytes + " bytes";
      answer = new Frame.Answer(id, true, message.getBytes(UTF_8));
    } else {
      answer = new Frame.Answer(id, false, bytes);
    }
    if (to.equals(self)) {
      loop.execute(() -> onResponse(self, answer));
    } else {
      world.network().send(to, codec.encode(answer));
    }
  }

  private void fail(CompletableFuture<?> future, Failure reason, String message) {
    future.completeExceptionally(failures.of(reason, message));
  }
}
