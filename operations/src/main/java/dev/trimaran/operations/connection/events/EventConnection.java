package dev.trimaran.operations.connection.events;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.client.transport.TransportErrors;
import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.failover.CallOutcome;
import dev.trimaran.events.client.failover.FailoverClient;
import dev.trimaran.events.client.failover.RetryPolicy;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends requests to the event store or to KurrentDB, and converts their failures. An instance holds
 * no socket, and is thread-safe.
 */
public final class EventConnection {

  private final ServiceConfig config;

  public EventConnection(ServiceConfig config) {
    this.config = config;
  }

  public ServiceConfig config() {
    return config;
  }

  /**
   * Runs {@code work} on the first available endpoint. A failure is thrown as a {@link
   * TrimaranException}.
   */
  public <T> T execute(Function<EventClient, T> work) {
    return execute(RetryPolicy.oneRound(CallFailure::isUnavailable), work);
  }

  private <T> T execute(RetryPolicy policy, Function<EventClient, T> work) {
    List<String> addresses = config.addresses();
    Set<String> tried = new LinkedHashSet<>(addresses);
    return switch (call(addresses, tried::add, policy, work)) {
      case CallOutcome.Succeeded<T> succeeded -> succeeded.value();
      case CallOutcome.Failed<T> failed -> {
        if (failed.reason() != CallOutcome.Reason.NOT_RETRYABLE) {
          throw error(failed.mostInformative(), List.copyOf(tried));
        }
        throw failed.last().isConnectionLost()
            ? indefinite("the connection was lost")
            : error(failed.last(), List.copyOf(tried));
      }
    };
  }

  /** Runs {@code work}, and passes each address to {@code onConnect} before connecting to it. */
  private <T> CallOutcome<T> call(
      List<String> addresses,
      Consumer<String> onConnect,
      RetryPolicy policy,
      Function<EventClient, T> work) {
    Function<String, ManagedChannel> connect =
        address -> {
          onConnect.accept(address);
          return open(address);
        };
    Metadata headers = EventClient.headers(config.clientName(), config.credentials());
    try (var client = new FailoverClient(() -> addresses, connect, headers)) {
      return client.call(policy, channel -> work.apply(new EventClient(channel, config.timeout())));
    }
  }

  /**
   * Like {@link #execute}, but for a write. The write is not retried if a node may already have
   * received it.
   */
  public <T> T executeWrite(Function<EventClient, T> work) {
    return execute(
        RetryPolicy.oneRound(failure -> failure.isUnavailable() && !failure.isConnectionLost()),
        work);
  }

  private static TrimaranException indefinite(String reason) {
    return new TrimaranException.OutcomeUnknown(
        "INDEFINITE",
        "the outcome is unknown, so a write may or may not have happened: " + reason,
        reason,
        "check whether the write was applied before you retry it");
  }

  /**
   * Runs {@code work} on each endpoint in turn. Fails if no endpoint is reachable.
   *
   * @param unreachableResult the result to record for an unreachable endpoint
   */
  public <T> Map<String, T> executeOnEach(
      BiFunction<String, EventClient, T> work, T unreachableResult) {
    List<String> addresses = config.addresses();
    Map<String, T> results = new LinkedHashMap<>();
    boolean hasResponse = false;
    for (int i = 0; i < addresses.size(); i++) {
      String address = addresses.get(i);
      RetryPolicy once = RetryPolicy.oneRound(_ -> false);
      switch (call(List.of(address), _ -> {}, once, client -> work.apply(address, client))) {
        case CallOutcome.Succeeded<T> succeeded -> {
          results.put(address, succeeded.value());
          hasResponse = true;
        }
        case CallOutcome.Failed<T> failed -> {
          if (!failed.last().isUnavailable() || !hasResponse && i == addresses.size() - 1) {
            throw error(failed.last(), addresses);
          }
          results.put(address, unreachableResult);
        }
      }
    }
    return results;
  }

  /**
   * Like {@link #execute}, but for requests that only the leader serves. If a follower redirects
   * the request, the request is sent to the leader.
   */
  public <T> T executeOnLeader(Function<EventClient, T> work) {
    return execute(RetryPolicy.oneRound(CallFailure::isUnavailable).followingLeader(), work);
  }

  /** Returns an {@code EventLog} client. The client connects on first use. */
  public EventLog log() {
    return RemoteEventLog.connect(
        ClientConfigs.remote(config.addresses(), config.credentials())
            .withTimeout(config.timeout()));
  }

  /**
   * Opens a client for many requests, which only the leader may answer. Pass its failures to {@link
   * #error}.
   */
  public FailoverClient openLeader() {
    Metadata headers = EventClient.headers(config.clientName(), config.credentials());
    headers.put(Metadata.Key.of("requires-leader", Metadata.ASCII_STRING_MARSHALLER), "true");
    return new FailoverClient(config::addresses, this::open, headers);
  }

  private ManagedChannel open(String address) {
    try {
      return EventClient.channel(address, config.credentials());
    } catch (IllegalArgumentException _) {
      throw Failures.mentioning(
          TrimaranException.invalid(
              "BAD_ENDPOINT",
              "'" + address + "' is not host:port",
              "specify a host and a port, " + Phrase.EXAMPLE_HOST + ":2113"),
          Phrase.EXAMPLE_HOST);
    }
  }

  /** Describes a failed request to the event store at the given addresses. */
  public TrimaranException error(CallFailure failure, List<String> addresses) {
    return config.advise(classify(failure, addresses));
  }

  private TrimaranException classify(CallFailure failure, List<String> addresses) {
    Status status = failure.cause().getStatus();
    String kind = CallFailure.kind(failure.cause());
    String text = String.valueOf(status.getDescription());
    if (kind.startsWith("stream-")
        || kind.startsWith("persistent-subscription-")
        || kind.startsWith("user-")
        || kind.equals("scavenge-not-found")) {
      return TrimaranException.wrongState(errorCode(kind), text, "");
    }
    if (kind.equals("wrong-expected-version")) {
      return TrimaranException.wrongState(errorCode(kind), text, "read the stream, then try again");
    }
    if (TransportErrors.isOtherProtocol(failure.cause()) && !isTrimaranExtension(text)) {
      return Service.EVENTS.wrongProtocolError(String.join(", ", addresses));
    }
    return switch (failure.code()) {
      case UNAVAILABLE -> unreachable(failure, addresses);
      case DEADLINE_EXCEEDED, ABORTED, CANCELLED -> indefinite(text);
      case PERMISSION_DENIED, UNAUTHENTICATED ->
          TrimaranException.denied(
              "DENIED", text, "check the password and the permissions of the user");
      default -> TrimaranException.failed(status.getCode().name(), text, "");
    };
  }

  /**
   * Returns whether a "service not found" error refers to a gRPC service that only Trimaran
   * provides (backups or encryption keys). A missing service usually means that the TCP port is
   * wrong. If one of these services is missing, however, the server may simply be KurrentDB.
   */
  private static boolean isTrimaranExtension(String text) {
    return text.contains("trimaran.");
  }

  private TrimaranException unreachable(CallFailure call, List<String> addresses) {
    StatusRuntimeException failure = call.cause();
    if (call.isResponse()) {
      String reason = CallFailure.trailer(failure, "reason");
      return TrimaranException.unavailable(
          "the event store is currently unavailable: "
              + failure.getStatus().getDescription()
              + (reason.isEmpty() ? "" : " (" + reason + ")"),
          "check trimaran status, then try again");
    }
    Throwable root = TransportErrors.root(failure);
    String reason = root == failure ? failure.getStatus().getDescription() : root.getMessage();
    return TransportErrors.of(addresses, config.credentials(), failure)
        .orElseGet(() ->
            Failures.mentioning(
                TrimaranException.unreachable(
                    "cannot reach " + String.join(", ", addresses) + ": " + reason,
                    TransportErrors.isHangUp(failure)
                        ? Service.EVENTS.portHint()
                        : Phrase.CHECK_NODES.toString()),
                Phrase.CHECK_NODES));
  }

  private static String errorCode(String kind) {
    return kind.replace('-', '_').toUpperCase(Locale.ROOT);
  }
}
