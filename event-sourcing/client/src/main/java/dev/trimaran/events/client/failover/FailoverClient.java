package dev.trimaran.events.client.failover;

import dev.trimaran.base.retry.NodeSelector;
import dev.trimaran.events.client.failover.CallOutcome.Reason;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends calls to one node of an event store, and fails over to another node when that node fails.
 * This class is thread-safe.
 */
public final class FailoverClient implements AutoCloseable {

  private final NodeSelector<String> nodes;
  private final Function<String, ManagedChannel> connect;
  private final ClientInterceptor headers;
  private final Map<String, ManagedChannel> channels = new HashMap<>();
  private volatile boolean closed;

  /**
   * Creates a client, which connects on the first call.
   *
   * @param discovery returns the nodes in the order in which to try them. It is called again after
   *     all of them have failed
   * @param connect creates the channel to a node. This client shuts the channel down
   * @param headers the headers of every request
   */
  public FailoverClient(
      Supplier<List<String>> discovery,
      Function<String, ManagedChannel> connect,
      Metadata headers) {
    this.nodes = new NodeSelector<>(discovery);
    this.connect = connect;
    this.headers = MetadataUtils.newAttachHeadersInterceptor(headers);
  }

  /**
   * Runs {@code work} on one node after another, until it returns or the policy allows no further
   * attempt. Only a {@link StatusRuntimeException} counts as a failed attempt. Other exceptions are
   * passed on to the caller.
   */
  public <T> CallOutcome<T> call(RetryPolicy policy, Function<Channel, T> work) {
    boolean isDefinite = true;
    CallFailure lastResponse = null;
    int rounds = 0;
    int attemptsInRound = 0;
    for (int attempts = 1; ; attempts++) {
      Optional<String> node = nodes.current();
      var tracker = new SendTracker();
      CallFailure failure;
      try {
        Channel channel = channel(node.orElseThrow(() -> unavailable("no node was found")));
        T value = work.apply(ClientInterceptors.intercept(channel, tracker));
        return new CallOutcome.Succeeded<>(value, !isDefinite);
      } catch (StatusRuntimeException e) {
        failure = new CallFailure(e, tracker.hasSent());
      }
      isDefinite &= failure.isDefinite();
      lastResponse = failure.isResponse() ? failure : lastResponse;
      Optional<Reason> stop = Optional.of(Reason.NOT_RETRYABLE);
      if (policy.isRetryable().test(failure)) {
        node.ifPresent(nodes::markFailed);
        failure.leader().filter(_ -> policy.followsLeader()).ifPresent(nodes::add);
        attemptsInRound++;
        boolean endsRound = attemptsInRound >= nodes.size();
        if (endsRound) {
          attemptsInRound = 0;
          rounds++;
        }
        stop = awaitNextAttempt(policy, endsRound, rounds);
      }
      if (stop.isPresent()) {
        CallFailure informative = lastResponse == null ? failure : lastResponse;
        return new CallOutcome.Failed<>(stop.get(), failure, informative, attempts, isDefinite);
      }
    }
  }

  /** Pauses at the end of a round. Returns a reason if there must be no further attempt. */
  private Optional<Reason> awaitNextAttempt(RetryPolicy policy, boolean endsRound, int rounds) {
    Deadline deadline = policy.deadline();
    if (closed) {
      return Optional.of(Reason.CLOSED);
    }
    if (endsRound && deadline != null) {
      long pause = policy.pauses().jitteredNanos(rounds, ThreadLocalRandom.current());
      long remaining = deadline.timeRemaining(TimeUnit.NANOSECONDS);
      try {
        Thread.sleep(Duration.ofNanos(Math.min(pause, remaining)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    if (Thread.currentThread().isInterrupted()) {
      return Optional.of(Reason.INTERRUPTED);
    }
    boolean isExhausted = deadline == null ? endsRound : deadline.isExpired();
    return isExhausted ? Optional.of(Reason.EXHAUSTED) : Optional.empty();
  }

  /**
   * Returns the channel to a node. If the channel is waiting to reconnect after a failure, the wait
   * is canceled.
   */
  private synchronized Channel channel(String node) {
    if (closed) {
      throw unavailable("the client was closed");
    }
    ManagedChannel channel = channels.computeIfAbsent(node, connect);
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
    return ClientInterceptors.intercept(channel, headers);
  }

  private static StatusRuntimeException unavailable(String reason) {
    return Status.UNAVAILABLE.withDescription(reason).asRuntimeException();
  }

  /** Closes all channels, which fails the attempts in progress. Later attempts connect again. */
  public synchronized void disconnect() {
    channels.values().forEach(ManagedChannel::shutdownNow);
    channels.clear();
  }

  /** Cancels the calls in progress and prevents new ones. */
  @Override
  public synchronized void close() {
    closed = true;
    disconnect();
  }
}
