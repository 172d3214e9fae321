package dev.trimaran.events.toolkit.remote;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.log.Timeouts;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Makes idempotent calls, trying each node in turn until one responds or the timeout elapses. */
final class RetryingCalls {

  private static final long FIRST_PAUSE_MILLIS = 10;
  private static final long MAX_PAUSE_MILLIS = 250;

  private final NodeChannels channels;
  private final Duration attemptTimeout;

  RetryingCalls(NodeChannels channels, Duration attemptTimeout) {
    this.channels = channels;
    this.attemptTimeout = attemptTimeout;
  }

  /**
   * A method of the gRPC service.
   *
   * @param unknownOutcomeAdvice the advice to give the caller if the outcome is unknown; empty for
   *     read-only calls
   * @param serverWait how long a node may deliberately delay its response, as in a long poll
   */
  record Method<Q, R>(
      MethodDescriptor<Q, R> descriptor, String unknownOutcomeAdvice, Duration serverWait) {
    boolean isWrite() {
      return !unknownOutcomeAdvice.isEmpty();
    }
  }

  /**
   * A node's response.
   *
   * @param certainlyNoEffect whether it is certain that no earlier attempt took effect
   */
  record CallResult<R>(R response, boolean certainlyNoEffect) {}

  /**
   * Calls a method and returns only the response. Use this form if it does not matter whether an
   * earlier, failed attempt took effect.
   */
  <Q, R> R call(Method<Q, R> method, Q request, Duration timeout) {
    return callWithOutcome(method, request, timeout).response();
  }

  /**
   * Calls a method, and returns the response together with whether an earlier attempt may have
   * taken effect.
   *
   * @throws EventLogException if no node responds in time, or a node rejects the request
   */
  <Q, R> CallResult<R> callWithOutcome(Method<Q, R> method, Q request, Duration timeout) {
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    boolean certainlyNoEffect = true;
    int rejectedHandshakes = 0;
    for (int attempt = 1; ; attempt++) {
      int node = channels.current();
      var tracer = new SendTracer();
      try {
        R response =
            ClientCalls.blockingUnaryCall(
                channels.channel(node),
                method.descriptor(),
                options(method, deadline).withStreamTracerFactory(tracer),
                request);
        return new CallResult<>(response, certainlyNoEffect);
      } catch (StatusRuntimeException e) {
        Failure failure = Failure.of(e, tracer.isSent());
        certainlyNoEffect &= failure.certainlyNoEffect();
        Kind kind = method.isWrite() && !certainlyNoEffect ? Kind.INDEFINITE : Kind.UNAVAILABLE;
        if (failure.permanent()) {
          throw new EventLogException(failure.kind(), text(e), e);
        }
        if (channels.isClosed()) {
          throw new EventLogException(kind, "the event log was closed", e);
        }
        channels.markFailed(node);
        // Waiting does not repair a certificate, but a node that is down may return with a valid
        // one.
        rejectedHandshakes = channels.rejectedHandshake(e).isPresent() ? rejectedHandshakes + 1 : 0;
        if (rejectedHandshakes >= channels.size()) {
          throw new EventLogException(kind, text(e), e);
        }
        pause(attempt, deadline);
        if (Thread.currentThread().isInterrupted()) {
          throw new EventLogException(kind, "the thread was interrupted", e);
        }
        if (deadline - System.nanoTime() <= 0) {
          throw new EventLogException(kind, timeoutMessage(method, attempt, timeout, kind, e), e);
        }
      }
    }
  }

  /**
   * Makes a single, best-effort attempt on the current node.
   *
   * @throws EventLogException if the attempt fails
   */
  <Q> void callOnce(MethodDescriptor<Q, ?> method, Q request, Duration timeout) {
    try {
      var unused =
          ClientCalls.blockingUnaryCall(
              channels.channel(channels.current()),
              method,
              CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS),
              request);
    } catch (StatusRuntimeException e) {
      Failure failure = Failure.of(e, true);
      throw new EventLogException(
          failure.permanent() ? failure.kind() : Kind.UNAVAILABLE, text(e), e);
    }
  }

  private CallOptions options(Method<?, ?> method, long deadline) {
    long remaining = deadline - System.nanoTime();
    long attemptNanos = method.serverWait().plus(attemptTimeout).toNanos();
    return CallOptions.DEFAULT.withDeadlineAfter(
        channels.size() > 1 ? Math.min(remaining, attemptNanos) : remaining, TimeUnit.NANOSECONDS);
  }

  /**
   * Waits before the next attempt if every node has just been tried. Attempts within one round of
   * the nodes are made without a delay.
   */
  private void pause(int attempts, long deadline) {
    if (attempts % channels.size() == 0) {
      int doublings = Math.min(5, attempts / channels.size() - 1);
      long max = Math.min(MAX_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << doublings);
      long nanos = TimeUnit.MILLISECONDS.toNanos(max);
      long pause = nanos / 2 + ThreadLocalRandom.current().nextLong(nanos / 2);
      LockSupport.parkNanos(Math.min(pause, deadline - System.nanoTime()));
    }
  }

  private String timeoutMessage(
      Method<?, ?> method, int attempts, Duration timeout, Kind kind, StatusRuntimeException e) {
    String remedy =
        kind == Kind.INDEFINITE
            ? method.unknownOutcomeAdvice()
            : "the request had no effect: try again later";
    return String.format(
        Locale.ROOT,
        "no node responded within %s after %d attempts (last error: %s); %s",
        timeout,
        attempts,
        text(e),
        remedy);
  }

  private String text(StatusRuntimeException e) {
    if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
      return "the server does not support this call: check that the address is Trimaran's event"
          + " store port (2113 by default) and that the server is not an older release";
    }
    Optional<String> rejection = channels.rejectedHandshake(e);
    if (rejection.isPresent()) {
      return "the TLS handshake failed: " + rejection.get();
    }
    String description = e.getStatus().getDescription();
    return description == null ? e.getStatus().getCode().toString() : description;
  }
}
