package dev.trimaran.events.client.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.events.client.failover.CallOutcome.Failed;
import dev.trimaran.events.client.failover.CallOutcome.Reason;
import dev.trimaran.events.client.failover.CallOutcome.Succeeded;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The attempts fail or succeed without sending a request, so the channels never connect. */
class FailoverClientTest {

  private static final String FIRST = "127.0.0.1:1";
  private static final String SECOND = "127.0.0.1:2";
  private static final RetryPolicy ONE_ROUND = RetryPolicy.oneRound(CallFailure::isUnavailable);

  private final List<List<String>> discoveries = new ArrayList<>(List.of(List.of(FIRST, SECOND)));
  private final Map<String, StatusRuntimeException> failures = new HashMap<>();
  private final List<String> tried = new ArrayList<>();
  private final FailoverClient client =
      new FailoverClient(
          () -> discoveries.size() > 1 ? discoveries.removeFirst() : discoveries.getFirst(),
          node -> Grpc.newChannelBuilder(node, InsecureChannelCredentials.create()).build(),
          new Metadata());

  @AfterEach
  void close() {
    client.close();
  }

  private CallOutcome<String> call(RetryPolicy policy) {
    return client.call(
        policy,
        channel -> {
          tried.add(channel.authority());
          StatusRuntimeException failure = failures.get(channel.authority());
          if (failure != null) {
            throw failure;
          }
          return channel.authority();
        });
  }

  private Failed<String> failedCall(RetryPolicy policy) {
    return (Failed<String>) call(policy);
  }

  private static RetryPolicy repeatingFor(long hours) {
    Duration pause = Duration.ofNanos(1);
    return RetryPolicy.repeating(
        failure -> !failure.isPermanent(),
        new ExponentialBackoff(pause, pause),
        Deadline.after(hours, TimeUnit.HOURS));
  }

  /** Returns an error that a node sent, with alternating names and values of trailers. */
  private static StatusRuntimeException response(Status status, String... trailers) {
    var metadata = new Metadata();
    metadata.put(key("content-type"), "application/grpc");
    for (int i = 0; i < trailers.length; i += 2) {
      metadata.put(key(trailers[i]), trailers[i + 1]);
    }
    return status.asRuntimeException(metadata);
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  @Test
  void aConnectionThatClosesDuringAWriteIsLost() {
    StatusRuntimeException closed =
        Status.UNKNOWN.withCause(new ClosedChannelException()).asRuntimeException();
    assertThat(new CallFailure(closed, true).isConnectionLost()).isTrue();
    assertThat(new CallFailure(response(Status.UNKNOWN), true).isConnectionLost()).isFalse();
    failures.put(FIRST, closed);
    assertThat(call(ONE_ROUND)).isEqualTo(new Succeeded<>(SECOND, false));
  }

  @Test
  void staysOnTheNodeThatResponded() {
    failures.put(FIRST, Status.UNAVAILABLE.asRuntimeException());
    assertThat(call(ONE_ROUND)).isEqualTo(new Succeeded<>(SECOND, false));
    assertThat(call(ONE_ROUND)).isEqualTo(new Succeeded<>(SECOND, false));
    assertThat(tried).containsExactly(FIRST, SECOND, SECOND);
  }

  @Test
  void aPermanentErrorCausesNeitherARetryNorAFailover() {
    failures.put(FIRST, response(Status.INVALID_ARGUMENT));
    assertThat(failedCall(repeatingFor(1)).reason()).isEqualTo(Reason.NOT_RETRYABLE);
    assertThat(failedCall(repeatingFor(1)).attempts()).isEqualTo(1);
    assertThat(tried).containsExactly(FIRST, FIRST);
  }

  @Test
  void prefersAResponseToALaterConnectionFailure() {
    failures.put(FIRST, response(Status.UNAVAILABLE));
    failures.put(SECOND, Status.UNAVAILABLE.asRuntimeException());
    Failed<String> failed = failedCall(ONE_ROUND);
    assertThat(failed.reason()).isEqualTo(Reason.EXHAUSTED);
    assertThat(failed.mostInformative().cause()).isSameAs(failures.get(FIRST));
    assertThat(failed.last().cause()).isSameAs(failures.get(SECOND));
  }

  @Test
  void followsARedirectOnlyIfThePolicyAllowsIt() {
    failures.put(
        FIRST,
        response(
            Status.NOT_FOUND,
            "exception",
            "not-leader",
            "leader-endpoint-host",
            "::1",
            "leader-endpoint-port",
            "3"));
    failures.put(SECOND, Status.UNAVAILABLE.asRuntimeException());
    assertThat(failedCall(ONE_ROUND).reason()).isEqualTo(Reason.NOT_RETRYABLE);
    assertThat(call(ONE_ROUND.followingLeader())).isEqualTo(new Succeeded<>("[::1]:3", false));
  }

  @Test
  void repeatsTheDiscoveryUntilANodeResponds() {
    discoveries.addAll(0, List.of(List.of(), List.of(FIRST), List.of(), List.of(SECOND)));
    failures.put(FIRST, Status.UNAVAILABLE.asRuntimeException());
    assertThat(call(repeatingFor(1))).isEqualTo(new Succeeded<>(SECOND, false));
    assertThat(tried).containsExactly(FIRST, SECOND);
  }

  @Test
  void stopsAtTheDeadlineOnAnInterruptAndWhenClosed() {
    discoveries.set(0, List.of());
    assertThat(failedCall(repeatingFor(0)).reason()).isEqualTo(Reason.EXHAUSTED);
    Thread.currentThread().interrupt();
    assertThat(failedCall(repeatingFor(1)).reason()).isEqualTo(Reason.INTERRUPTED);
    assertThat(Thread.interrupted()).isTrue();
    client.close();
    assertThat(failedCall(repeatingFor(1)).reason()).isEqualTo(Reason.CLOSED);
  }

  @Test
  void distinguishesADefiniteFailureFromAnUnknownOutcome() {
    StatusRuntimeException disconnected = Status.UNAVAILABLE.asRuntimeException();
    StatusRuntimeException nothingWritten = response(Status.ABORTED, "trimaran-written", "none");
    assertThat(new CallFailure(disconnected, false).isDefinite()).isTrue();
    assertThat(new CallFailure(nothingWritten, true).isDefinite()).isTrue();
    assertThat(new CallFailure(response(Status.PERMISSION_DENIED), true).isDefinite()).isTrue();
    assertThat(new CallFailure(disconnected, true).isDefinite()).isFalse();
    assertThat(new CallFailure(response(Status.ABORTED), true).isDefinite()).isFalse();
  }
}
