package dev.trimaran.raft.kv.api.call;

import com.google.protobuf.MessageLite;
import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvResult;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.StateMachine;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Proposes commands, and converts their results into replies. */
public final class Proposer {

  /**
   * The number of bytes that etcd adds when it wraps a request in a log entry (request ID, protobuf
   * tags and length).
   */
  private static final int ENVELOPE_BYTES = 18;

  private final RaftNode node;
  private final ApiLimits limits;

  public Proposer(RaftNode node, ApiLimits limits) {
    this.node = node;
    this.limits = limits;
  }

  /** Returns whether a request of the given size is too large to be replicated. */
  public boolean isTooLarge(int requestBytes) {
    return requestBytes > limits.maxRequestBytes() - ENVELOPE_BYTES;
  }

  /** Proposes a command on behalf of a caller, whose permissions the state machine checks. */
  public CompletableFuture<StateMachine.Result> propose(Caller caller, byte[] command) {
    return node.propose(KvCommand.asUser(caller, command));
  }

  /**
   * Proposes a command on behalf of the current call's caller, and replies on the thread that
   * completes the proposal.
   *
   * @param empty the response to use if the state machine returns no response body
   * @param reply a function that adds the header to the response
   */
  public <R extends MessageLite> void propose(
      byte[] command, StreamObserver<R> observer, R empty, BiFunction<R, KvResult, R> reply) {
    propose(Authorizer.caller(), command)
        .whenComplete((result, failure) -> {
          if (failure != null) {
            observer.onError(Statuses.of(failure));
            return;
          }
          KvResult applied = (KvResult) result;
          KvError error = applied.error();
          if (error != null) {
            observer.onError(Statuses.of(error));
          } else {
            observer.onNext(reply.apply(response(applied, empty), applied));
            observer.onCompleted();
          }
        });
  }

  /**
   * Extracts the response from {@code result}, or returns {@code empty} if there is none. The cast
   * is safe because the state machine returns the matching response type for each command.
   */
  @SuppressWarnings("unchecked")
  private static <R extends MessageLite> R response(KvResult result, R empty) {
    MessageLite response = result.response();
    return response == null ? empty : (R) response;
  }
}
