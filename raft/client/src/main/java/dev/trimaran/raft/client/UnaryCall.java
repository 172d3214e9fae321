package dev.trimaran.raft.client;

import dev.trimaran.base.Durations;
import dev.trimaran.base.retry.ExponentialBackoff;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A single call, which tries the endpoints in turn until it completes or times out. */
final class UnaryCall<Q, R> {

  private static final Status NO_RESPONSE =
      Status.INTERNAL.withDescription("the server ended the call without a response");
  private static final Status LOGIN_TIMEOUT =
      Status.DEADLINE_EXCEEDED.withDescription("the login did not complete within the timeout");

  /**
   * How often one call is repeated with a new token. A new token can be outdated on arrival if
   * users or roles are being changed, so one repetition is not always enough.
   */
  private static final int MAX_TOKEN_RENEWALS = 3;

  /** A round needs this much time. A write sent just before the deadline has an unknown outcome. */
  private static final long MIN_ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  /**
   * An RPC method.
   *
   * @param idempotent whether the method may be retried when its outcome is unknown
   */
  record Method<Q, R>(MethodDescriptor<Q, R> descriptor, boolean idempotent) {}

  /**
   * Records whether an attempt was actually sent on an established connection. If it was not, the
   * request cannot have been executed and is safe to retry.
   *
   * <p>The gRPC status alone does not reveal this. A node that is still starting may accept a
   * connection and close it before any request is sent, and so may a proxy in front of a stopped
   * node. The resulting status is the same as for a connection that is lost in the middle of a
   * call.
   */
  private static final class Transmission extends ClientStreamTracer.Factory {

    private volatile boolean wasSent;

    @Override
    public ClientStreamTracer newClientStreamTracer(
        ClientStreamTracer.StreamInfo info, Metadata headers) {
      return new ClientStreamTracer() {
        @Override
        public void streamCreated(Attributes transport, Metadata sent) {
          wasSent = true;
        }
      };
    }
  }

  private final Endpoints endpoints;
  private final Tokens tokens;
  private final KvClientConfig config;
  private final Method<Q, R> method;
  private final Q request;
  private final long deadlineNanos;
  private final CompletableFuture<R> outcome = new CompletableFuture<>();

  private int endpoint;
  private int attempts;
  private int tokenRenewals;

  /** The number of consecutive attempts whose TLS handshake was rejected. */
  private int rejectedHandshakes;

  /**
   * The failure to report if all attempts fail. This is the failure with the highest {@link #rank};
   * if several have the same rank, it is the most recent of them.
   */
  private @Nullable KvException failureToReport;

  UnaryCall(
      Endpoints endpoints, Tokens tokens, KvClientConfig config, Method<Q, R> method, Q request) {
    this.endpoints = endpoints;
    this.tokens = tokens;
    this.config = config;
    this.method = method;
    this.request = request;
    this.deadlineNanos = System.nanoTime() + Durations.nanos(config.timeout());
    this.endpoint = endpoints.first();
  }

  CompletableFuture<R> start() {
    attempt();
    return outcome;
  }

  /** Makes one attempt. Attempts never overlap, so the fields need no lock. */
  private void attempt() {
    long remainingNanos = deadlineNanos - System.nanoTime();
    if (remainingNanos <= 0) {
      outcome.completeExceptionally(timeoutFailure());
      return;
    }
    String token = tokens.current();
    if (token == null) {
      logIn(remainingNanos);
    } else {
      send(token, remainingNanos);
    }
  }

  /** Waits for a token. The request has not been sent, so any failure here is definite. */
  private void logIn(long remainingNanos) {
    var unused =
        tokens
            .logIn(endpoint)
            .copy() // Other calls share the login, and their deadlines differ.
            .orTimeout(remainingNanos, TimeUnit.NANOSECONDS)
            .whenComplete((result, thrown) -> {
              if (thrown == null) {
                attempt();
              } else if (thrown.getCause() instanceof KvException failure) {
                onAttemptFailed(failure);
              } else {
                onAttemptFailed(GrpcFailures.of(LOGIN_TIMEOUT, true));
              }
            });
  }

  private void send(String token, long remainingNanos) {
    long timeout = method.idempotent() && endpoints.size() > 1 ? attemptNanos() : remainingNanos;
    var transmission = new Transmission();
    CallOptions options =
        CallOptions.DEFAULT
            .withDeadlineAfter(Math.min(remainingNanos, timeout), TimeUnit.NANOSECONDS)
            .withStreamTracerFactory(transmission);
    ClientCalls.asyncUnaryCall(
        endpoints.channel(endpoint, token).newCall(method.descriptor(), options),
        request,
        new StreamObserver<>() {
          @Override
          public void onNext(R response) {
            outcome.complete(response);
          }

          @Override
          public void onError(Throwable cause) {
            Status status = Status.fromThrowable(cause);
            boolean wasNotSent =
                status.getCode() == Status.Code.UNAVAILABLE && !transmission.wasSent;
            if (shouldRenew(token, status)) {
              attempt();
            } else {
              onAttemptFailed(
                  endpoints.failure(endpoint, status, method.idempotent() || wasNotSent));
            }
          }

          @Override
          public void onCompleted() {
            if (!outcome.isDone()) {
              onAttemptFailed(GrpcFailures.of(NO_RESPONSE, method.idempotent()));
            }
          }
        });
  }

  /**
   * Returns whether to repeat the request with a new token, and if so discards the old token. The
   * server checks the token before it executes a request, so repeating a write is safe.
   *
   * <p>A denial without a token also counts: authentication has been enabled since the last login,
   * and the server took the user from the client certificate.
   */
  private boolean shouldRenew(String token, Status status) {
    boolean isOutdated =
        GrpcFailures.isOutdatedToken(status)
            || token.equals(Tokens.NONE) && status.getCode() == Status.Code.PERMISSION_DENIED;
    return isOutdated
        && tokenRenewals++ < MAX_TOKEN_RENEWALS
        && (tokens.discard(token) || GrpcFailures.isOldAuthRevision(status));
  }

  private long attemptNanos() {
    return Durations.nanos(config.attemptTimeout());
  }

  private void onAttemptFailed(KvException failure) {
    if (!failure.mayRetry() || endpoints.isClosed()) {
      if (!failure.definite()) {
        endpoints.nextAfter(
            endpoint); // Otherwise every later write would wait for the same silent node.
      }
      outcome.completeExceptionally(failure);
      return;
    }
    KvException previous = failureToReport;
    KvException chosen = previous == null || rank(failure) >= rank(previous) ? failure : previous;
    failureToReport = chosen;
    endpoint = endpoints.nextAfter(endpoint);
    attempts++;
    int rounds = attempts / endpoints.size();
    boolean endsRound = attempts % endpoints.size() == 0;
    long pause =
        endsRound
            ? ExponentialBackoff.FAILOVER.jitteredNanos(rounds, ThreadLocalRandom.current())
            : 0;
    rejectedHandshakes = GrpcFailures.isRejectedHandshake(failure) ? rejectedHandshakes + 1 : 0;
    // Waiting does not repair a certificate, but a node that is down may return with a valid one.
    boolean failFast =
        rejectedHandshakes >= endpoints.size()
            || !config.waitForEndpoint()
                && endsRound
                && chosen.kind() == KvException.Kind.UNREACHABLE;
    if (failFast || endsRound && pause + MIN_ROUND_NANOS >= deadlineNanos - System.nanoTime()) {
      outcome.completeExceptionally(chosen);
    } else if (pause == 0) {
      attempt();
    } else {
      CompletableFuture.delayedExecutor(pause, TimeUnit.NANOSECONDS).execute(this::attempt);
    }
  }

  /**
   * Ranks a failure by how informative it is. A server error ranks highest, followed by a rejected
   * TLS handshake, a timeout, and an unreachable endpoint.
   */
  private static int rank(KvException failure) {
    if (failure.kind() == KvException.Kind.UNREACHABLE) {
      return GrpcFailures.isRejectedHandshake(failure) ? 2 : 0;
    }
    return failure.code() == Status.Code.DEADLINE_EXCEEDED ? 1 : 3;
  }

  private KvException timeoutFailure() {
    KvException previous = failureToReport;
    return previous != null
        ? previous
        : new KvException(
            KvException.Kind.NO_ANSWER, Status.DEADLINE_EXCEEDED, method.idempotent());
  }
}
