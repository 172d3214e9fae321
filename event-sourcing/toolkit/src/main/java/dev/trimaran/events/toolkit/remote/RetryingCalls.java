package dev.trimaran.events.toolkit.remote;

import dev.trimaran.base.file.DurationText;
import dev.trimaran.base.net.OutboundProxies;
import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.failover.CallOutcome;
import dev.trimaran.events.client.failover.RetryPolicy;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.log.Timeouts;
import io.grpc.CallOptions;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Makes idempotent calls, which are retried until the timeout elapses, and converts their failures
 * to {@link EventLogException}.
 */
final class RetryingCalls {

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
   * Calls a method and returns only the response. Use this form if it does not matter whether an
   * earlier, failed attempt took effect.
   */
  <Q, R> R call(Method<Q, R> method, Q request, Duration timeout) {
    return callWithOutcome(method, request, timeout).value();
  }

  /**
   * Calls a method, and returns the response together with whether an earlier attempt may have
   * taken effect.
   *
   * @throws EventLogException if no node responds in time, or a node rejects the request
   */
  <Q, R> CallOutcome.Succeeded<R> callWithOutcome(
      Method<Q, R> method, Q request, Duration timeout) {
    Deadline deadline = Deadline.after(Timeouts.clamp(timeout).toNanos(), TimeUnit.NANOSECONDS);
    CallOutcome<R> outcome =
        channels.call(
            RetryPolicy.repeating(retryableFailures(method), ExponentialBackoff.FAILOVER, deadline),
            channel ->
                ClientCalls.blockingUnaryCall(
                    channel, method.descriptor(), options(method, deadline), request));
    return switch (outcome) {
      case CallOutcome.Succeeded<R> succeeded -> succeeded;
      case CallOutcome.Failed<R> failed -> throw exception(method, failed, timeout);
    };
  }

  /**
   * Returns the retry condition for one call. Waiting does not repair a certificate, but a node
   * that is down may return with a valid one. A call therefore stops once all nodes in succession
   * have rejected the TLS handshake. A read also stops after a reset by a test cluster, because it
   * refers to positions of the previous log.
   */
  private Predicate<CallFailure> retryableFailures(Method<?, ?> method) {
    long resetNumber = channels.resetNumber();
    var rejectedHandshakes = new AtomicInteger();
    return failure -> {
      boolean isRejected = channels.rejectedHandshake(failure.cause()).isPresent();
      int rejections = rejectedHandshakes.updateAndGet(count -> isRejected ? count + 1 : 0);
      return !failure.isPermanent()
          && rejections < channels.size()
          && (method.isWrite() || channels.resetNumber() == resetNumber);
    };
  }

  /**
   * Makes a single, best-effort attempt on the current node.
   *
   * @throws EventLogException if the attempt fails
   */
  <Q, R> void callOnce(MethodDescriptor<Q, R> method, Q request, Duration timeout) {
    var options = CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    CallOutcome<R> outcome =
        channels.call(
            RetryPolicy.oneRound(_ -> false),
            channel -> ClientCalls.blockingUnaryCall(channel, method, options, request));
    if (outcome instanceof CallOutcome.Failed<R> failed) {
      throw exception(new Method<>(method, "", Duration.ZERO), failed, timeout);
    }
  }

  private CallOptions options(Method<?, ?> method, Deadline deadline) {
    long attemptNanos = method.serverWait().plus(attemptTimeout).toNanos();
    Deadline attempt = Deadline.after(attemptNanos, TimeUnit.NANOSECONDS);
    return CallOptions.DEFAULT.withDeadline(
        channels.size() > 1 ? deadline.minimum(attempt) : deadline);
  }

  private EventLogException exception(
      Method<?, ?> method, CallOutcome.Failed<?> failed, Duration timeout) {
    StatusRuntimeException cause = failed.last().cause();
    // A full store is an outage, although it lasts too long for retries within one call.
    if (failed.last().isPermanent() && !failed.last().isStoreFull()) {
      return new EventLogException(
          failed.last().isDenied() ? Kind.DENIED : Kind.INVALID, text(cause), cause);
    }
    boolean isIndefinite = method.isWrite() && !failed.isDefinite();
    String message =
        switch (failed.reason()) {
          case NOT_RETRYABLE -> text(cause);
          case CLOSED -> "the event log was closed";
          case INTERRUPTED -> "the thread was interrupted";
          case EXHAUSTED ->
              String.format(
                  Locale.ROOT,
                  "no node responded within %s after %d attempts (last error: %s); %s",
                  DurationText.format(timeout),
                  failed.attempts(),
                  text(failed.mostInformative().cause()),
                  isIndefinite
                      ? method.unknownOutcomeAdvice()
                      : "the request had no effect: try again later");
        };
    if (failed.reason() == CallOutcome.Reason.EXHAUSTED && !failed.mostInformative().isResponse()) {
      message += OutboundProxies.advice(channels.endpoints()).map("; "::concat).orElse("");
    }
    return new EventLogException(isIndefinite ? Kind.INDEFINITE : Kind.UNAVAILABLE, message, cause);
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
    // gRPC describes a failed connection by listing Netty's handlers.
    String description =
        e.getCause() instanceof ConnectException refused
            ? refused.getMessage()
            : e.getStatus().getDescription();
    return description == null ? e.getStatus().getCode().toString() : description;
  }
}
