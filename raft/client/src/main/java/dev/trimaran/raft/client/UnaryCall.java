package dev.trimaran.raft.client;

import dev.trimaran.base.Durations;
import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.raft.client.NodeConnection.Method;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One request, with its deadline and its retry loop. It tries the endpoints in turn until it
 * completes or times out. Only the latest attempt drives the loop, but a late response to an
 * earlier attempt counts too.
 */
final class UnaryCall<Q, R> {

  private static final Status LOGIN_TIMEOUT =
      Status.DEADLINE_EXCEEDED.withDescription("the login did not complete within the timeout");

  /**
   * How often one call is repeated with a new token. A new token can be outdated on arrival if
   * users or roles are being changed, so one repetition is not always enough.
   */
  private static final int MAX_TOKEN_RENEWALS = 3;

  /** A round needs this much time. A write sent just before the deadline has an unknown outcome. */
  private static final long MIN_ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  private final Endpoints endpoints;
  private final Tokens tokens;
  private final KvClientConfig config;
  private final Method<Q, R> method;
  private final Q request;
  private final long deadlineNanos;
  private final CompletableFuture<R> outcome = new CompletableFuture<>();

  /**
   * Receives the attempts of a write that may be applied several times. Null for any other request.
   */
  private final @Nullable Consumer<CompletableFuture<?>> repetitions;

  /** The attempts of such a write. */
  private final List<CompletableFuture<R>> writes = new ArrayList<>(0);

  /** Guarded by this, so that no attempt begins after the caller has seen a response. */
  private boolean isAnswered;

  /** The cluster may only be slow, so each silent attempt doubles the wait before the next. */
  private int silentAttempts;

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
      Endpoints endpoints,
      Tokens tokens,
      KvClientConfig config,
      Method<Q, R> method,
      Q request,
      Duration timeout,
      @Nullable Consumer<CompletableFuture<?>> repetitions) {
    this.repetitions = method.idempotent() ? null : repetitions;
    this.endpoints = endpoints;
    this.tokens = tokens;
    this.config = config;
    this.method = method;
    this.request = request;
    this.deadlineNanos = System.nanoTime() + Durations.nanos(timeout);
    this.endpoint = endpoints.first();
  }

  CompletableFuture<R> start() {
    attempt();
    return outcome;
  }

  /** Returns an executor that avoids the common pool, which the application may keep busy. */
  static Executor after(long nanos) {
    return CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run);
  }

  /** Makes one attempt. The steps of the loop never overlap, so their fields need no lock. */
  private void attempt() {
    long remainingNanos = deadlineNanos - System.nanoTime();
    if (remainingNanos <= 0) {
      fail(timeoutFailure());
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
    var _ =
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
    var reply = new CompletableFuture<R>();
    if (!begin(reply)) {
      return;
    }
    int target = endpoint;
    var step = new CompletableFuture<Optional<KvException>>();
    var _ =
        reply.whenComplete((response, thrown) -> {
          if (thrown instanceof KvException failure) {
            step.complete(Optional.of(failure));
            return;
          }
          synchronized (this) {
            isAnswered = true;
          }
          outcome.complete(response);
          step.complete(Optional.empty());
          endpoints.succeeded(target, token);
        });
    endpoints.node(endpoint).send(method, request, token, Math.min(remainingNanos, timeout), reply);
    if (repetitions != null
        && attemptNanos() < (remainingNanos - MIN_ROUND_NANOS) >> silentAttempts) {
      endpoints.timeouts.unlessDone(
          step, attemptNanos() << silentAttempts, () -> step.complete(Optional.empty()));
    }
    var _ = step.thenAccept(failure -> proceed(token, failure));
  }

  private synchronized boolean begin(CompletableFuture<R> reply) {
    if (isAnswered || outcome.isCancelled()) {
      return false;
    }
    if (repetitions != null) {
      writes.add(reply);
      repetitions.accept(reply);
    }
    return true;
  }

  /** Takes the next step after an attempt has succeeded, failed or stayed silent. */
  private void proceed(String token, Optional<KvException> failure) {
    if (failure.isPresent() && shouldRenew(token, statusOf(failure.get()))) {
      attempt();
    } else if (failure.isPresent()) {
      onAttemptFailed(failure.get());
    } else if (!outcome.isDone()) {
      silentAttempts++;
      endpoint = endpoints.nextAfter(endpoint);
      attempt();
    }
  }

  private static Status statusOf(KvException failure) {
    return failure.code().toStatus().withDescription(failure.text()).withCause(failure.getCause());
  }

  /** A failure is definite only if every attempt has definitely failed. */
  private void fail(KvException failure) {
    boolean isInDoubt =
        writes.stream()
            .anyMatch(write ->
                !(write.isCompletedExceptionally()
                    && ((KvException) write.exceptionNow()).definite()));
    outcome.completeExceptionally(
        isInDoubt && failure.definite()
            ? new KvException(KvException.Kind.NO_ANSWER, statusOf(failure), false)
            : failure);
  }

  private boolean mayRetry(KvException failure) {
    return failure.mayRetry()
        || (repetitions != null && failure.isTransient())
        || (endpoints.requiresLeader() && GrpcFailures.isOverload(failure));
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
    if (!mayRetry(failure) || endpoints.isClosed()) {
      if (!failure.definite()) {
        endpoints.nextAfter(
            endpoint); // Otherwise every later write would wait for the same silent node.
      }
      fail(failure);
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
      fail(chosen);
    } else if (pause == 0) {
      attempt();
    } else {
      after(pause).execute(this::attempt);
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
        : new KvException(KvException.Kind.NO_ANSWER, Status.DEADLINE_EXCEEDED, true);
  }
}
