package dev.trimaran.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.node.RaftException.Reason;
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
import org.jspecify.annotations.Nullable;

/**
 * Sends application requests directly to peers, without going through the Raft log, and handles the
 * responses. Runs on the node's main event loop.
 */
final class PeerRequests {

  /** A request that the application on this node sends to a peer. */
  record Request(NodeId peer, byte[] payload, long timeoutNanos, CompletableFuture<byte[]> answer) {

    static Request of(NodeId peer, byte[] payload, Duration timeout) {
      return new Request(peer, payload, Durations.nanos(timeout), new CompletableFuture<>());
    }
  }

  private record PendingRequest(
      NodeId peer, long deadlineNanos, CompletableFuture<byte[]> answer) {}

  private static final int MAX_PENDING = 65_536;

  private final World world;
  private final NodeId self;
  private final FrameCodec codec;
  private final int maxBytes;
  private final Executor loop;
  private final Map<Long, PendingRequest> pending = new HashMap<>();
  private RaftNode.AskHandler handler =
      (from, payload) ->
          CompletableFuture.failedFuture(
              new IllegalStateException("this node has no handler for requests"));
  private final Map<Long, Request> held = new LinkedHashMap<>();
  private boolean isHeld;
  private long lastId;

  PeerRequests(World world, NodeId self, FrameCodec codec, int maxBytes, Executor loop) {
    this.world = world;
    this.self = self;
    this.codec = codec;
    this.maxBytes = maxBytes;
    this.loop = loop;
  }

  void handler(RaftNode.AskHandler newHandler) {
    handler = newHandler;
  }

  void ask(Request request) {
    if (pending.size() >= MAX_PENDING) {
      fail(
          request.answer(),
          Reason.OVERLOADED,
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
  void hold() {
    isHeld = true;
  }

  void release() {
    isHeld = false;
    held.keySet().retainAll(pending.keySet());
    held.forEach(this::send);
    held.clear();
  }

  private void send(long id, Request request) {
    if (!world.network().send(request.peer(), codec.encode(new Frame.Ask(id, request.payload())))) {
      pending.remove(id);
      fail(request.answer(), Reason.TIMEOUT, "node " + request.peer() + " cannot be reached");
    }
  }

  /** Responds to a peer's request. */
  @SuppressWarnings("CatchingUnchecked") // the exception is sent to the peer as the response
  void answer(NodeId from, Frame.Ask ask) {
    CompletableFuture<byte[]> answer;
    try {
      answer = handler.answer(from, ask.question());
    } catch (RuntimeException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    answer.whenComplete((bytes, failure) -> reply(from, ask.id(), bytes, failure));
  }

  /** Handles a peer's response. */
  void onResponse(NodeId from, Frame.Answer answer) {
    PendingRequest request = pending.get(answer.id());
    if (request == null || !request.peer().equals(from)) {
      return;
    }
    pending.remove(answer.id());
    if (answer.failed()) {
      String message = new String(answer.answer(), UTF_8);
      fail(request.answer(), Reason.TIMEOUT, "node " + from + " could not answer: " + message);
    } else {
      request.answer().complete(answer.answer());
    }
  }

  void tick() {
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
      fail(request.answer(), Reason.TIMEOUT, "no answer from node " + request.peer() + " in time");
    }
  }

  void stop(String message) {
    pending.values().forEach(request -> fail(request.answer(), Reason.STOPPED, message));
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

  private static void fail(CompletableFuture<?> future, Reason reason, String message) {
    future.completeExceptionally(new RaftException(reason, message));
  }
}
