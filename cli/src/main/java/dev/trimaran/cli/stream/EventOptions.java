package dev.trimaran.cli.stream;

import dev.trimaran.cli.cluster.LocalCluster;
import dev.trimaran.cli.connection.CredentialLookup;
import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.connection.TlsOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.events.EventClient;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options for connecting to the event store. The addresses are taken from {@code --endpoints}, the
 * environment variable {@code TRIMARAN_EVENTS_ENDPOINTS} or the local cluster in {@code --dir}. The
 * default address is 127.0.0.1:2113. {@link CredentialLookup} determines the TLS settings and the
 * login.
 */
public final class EventOptions {

  private static final String ENDPOINTS_VARIABLE = "TRIMARAN_EVENTS_ENDPOINTS";
  private static final String DEFAULT_ENDPOINT = "127.0.0.1:2113";

  @Option(
      names = {"--endpoints", "--endpoint"},
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the event store, separated by commas (default: $TRIMARAN_EVENTS_ENDPOINTS"
              + " if set, otherwise the cluster in --dir, otherwise 127.0.0.1:2113).")
  @Nullable List<String> endpoints;

  @Option(
      names = "--dir",
      paramLabel = "D",
      description = "Directory of the local cluster to connect to (default: ./.trimaran).")
  @Nullable Path directory;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "User to authenticate as (default: admin for a secure local cluster, otherwise none).")
  @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the user's password (default: the password in"
              + " $TRIMARAN_EVENTS_PASSWORD).")
  @Nullable Path passwordFile;

  @Mixin final TlsOptions tls = new TlsOptions();

  @Option(
      names = "--timeout",
      converter = Converters.Timeout.class,
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "Timeout for each request, in seconds (default: 5).")
  Duration timeout = Duration.ofSeconds(5);

  private @Nullable CredentialLookup lookup;

  /** Determined on first use, because a password file may be a pipe that can be read only once. */
  private @Nullable Credentials credentials;

  /**
   * Returns options for a subcommand that connects to several systems, and therefore declares the
   * flags itself. A null argument stands for a flag that was not given.
   */
  public static EventOptions of(
      @Nullable List<String> endpoints,
      @Nullable Path directory,
      CredentialLookup lookup,
      Duration timeout) {
    EventOptions options = new EventOptions();
    options.endpoints = endpoints;
    options.directory = directory;
    options.lookup = lookup;
    options.timeout = timeout;
    return options;
  }

  /** Returns whether the addresses come from a flag or from the environment. */
  public boolean hasExplicitEndpoints() {
    return endpoints != null || (directory == null && variable(ENDPOINTS_VARIABLE).isPresent());
  }

  /**
   * Returns the directory of the selected local cluster, or empty if no local cluster is selected.
   */
  private Optional<Path> local() {
    if (endpoints != null) {
      return Optional.empty();
    }
    if (directory != null) {
      return Optional.of(directory);
    }
    return variable(ENDPOINTS_VARIABLE).isPresent()
            || LocalCluster.eventsEndpoints(LocalCluster.DEFAULT_DIRECTORY).isEmpty()
        ? Optional.empty()
        : Optional.of(LocalCluster.DEFAULT_DIRECTORY);
  }

  /** Returns the {@code host:port} of each selected node. */
  public List<String> addresses() {
    return endpoints().addresses();
  }

  private Endpoints endpoints() {
    if (endpoints != null) {
      return Endpoints.parse(Service.EVENTS, String.join(",", endpoints));
    }
    Path cluster = local().orElse(null);
    if (cluster == null) {
      return Endpoints.parse(Service.EVENTS, variable(ENDPOINTS_VARIABLE).orElse(DEFAULT_ENDPOINT));
    }
    List<String> found = LocalCluster.eventsEndpoints(cluster);
    if (found.isEmpty()) {
      throw TrimaranException.wrongState(
          "NO_EVENT_STORE",
          "there is no local cluster with an event store in " + cluster,
          "start one with: trimaran up --dir " + cluster);
    }
    return Endpoints.of(found);
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).map(String::strip).filter(v -> !v.isEmpty());
  }

  private CredentialLookup lookup() {
    return lookup == null
        ? new CredentialLookup(Service.EVENTS, tls, Login.of(user, passwordFile))
        : lookup;
  }

  /** Returns the TLS settings and the login for the selected event store. */
  public Credentials credentials() {
    if (credentials == null) {
      Optional<Path> local = local();
      credentials =
          local.isPresent()
              ? lookup().forCluster(local.get())
              : lookup().forEndpoints(endpoints(), directory);
    }
    return credentials;
  }

  /**
   * Runs {@code work} on the first available endpoint. A failure is thrown as a {@link
   * TrimaranException}.
   */
  <T> T execute(Function<EventClient, T> work) {
    return execute(RetryPolicy.oneRound(CallFailure::isUnavailable), work);
  }

  private <T> T execute(RetryPolicy policy, Function<EventClient, T> work) {
    List<String> addresses = endpoints().addresses();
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
    Metadata headers = EventClient.headers(credentials());
    try (var client = new FailoverClient(() -> addresses, connect, headers)) {
      return client.call(policy, channel -> work.apply(new EventClient(channel, timeout)));
    }
  }

  /**
   * Like {@link #execute}, but for a write. The write is not retried if a node may already have
   * received it.
   */
  <T> T executeWrite(Function<EventClient, T> work) {
    return execute(
        RetryPolicy.oneRound(failure -> failure.isUnavailable() && !failure.isConnectionLost()),
        work);
  }

  private static TrimaranException indefinite(String reason) {
    return TrimaranException.outcomeUnknown(
        "INDEFINITE",
        "the outcome is unknown, so a write may or may not have happened: " + reason,
        "check whether the write was applied before you retry it");
  }

  /**
   * Runs {@code work} on each endpoint in turn. Fails if no endpoint is reachable.
   *
   * @param unreachableResult the result to record for an unreachable endpoint
   */
  <T> Map<String, T> executeOnEach(BiFunction<String, EventClient, T> work, T unreachableResult) {
    List<String> addresses = endpoints().addresses();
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
  <T> T executeOnLeader(Function<EventClient, T> work) {
    return execute(RetryPolicy.oneRound(CallFailure::isUnavailable).followingLeader(), work);
  }

  /**
   * Returns an {@code EventLog} client for the event store that these options select. The client
   * connects on first use.
   */
  public EventLog log() {
    return RemoteEventLog.connect(
        ClientConfigs.remote(endpoints().addresses(), credentials()).withTimeout(timeout));
  }

  private ManagedChannel open(String address) {
    try {
      return EventClient.channel(address, credentials());
    } catch (IllegalArgumentException _) {
      throw TrimaranException.invalid(
          "BAD_ENDPOINT",
          "'" + address + "' is not host:port",
          "specify a host and a port, as in --endpoints " + DEFAULT_ENDPOINT);
    }
  }

  /** Describes a failed request to the event store at the given addresses. */
  public TrimaranException error(CallFailure failure, List<String> addresses) {
    Status status = failure.cause().getStatus();
    String kind = CallFailure.kind(failure.cause());
    String text = String.valueOf(status.getDescription());
    if (kind.startsWith("stream-")
        || kind.startsWith("persistent-subscription-")
        || kind.equals("scavenge-not-found")) {
      return TrimaranException.wrongState(errorCode(kind), text, "");
    }
    if (kind.equals("wrong-expected-version")) {
      return TrimaranException.wrongState(errorCode(kind), text, "read the stream, then try again");
    }
    if (TransportErrors.isOtherProtocol(failure.cause()) && !isTrimaranExtension(text)) {
      return Service.EVENTS.wrongProtocolError(String.join(", ", addresses));
    }
    return switch (status.getCode()) {
      case UNAVAILABLE -> unreachable(failure, addresses);
      case DEADLINE_EXCEEDED, ABORTED, CANCELLED -> indefinite(text);
      case PERMISSION_DENIED, UNAUTHENTICATED ->
          TrimaranException.denied("DENIED", text, lookup().deniedHint(credentials()));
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
    return TransportErrors.of(addresses, credentials(), failure)
        .orElseGet(() ->
            TrimaranException.unreachable(
                "cannot reach " + String.join(", ", addresses) + ": " + reason,
                TransportErrors.isHangUp(failure)
                    ? Service.EVENTS.portHint()
                    : "check the nodes with trimaran ps, start a cluster with trimaran up, or"
                        + " select another cluster with --endpoints"));
  }

  private static String errorCode(String kind) {
    return kind.replace('-', '_').toUpperCase(java.util.Locale.ROOT);
  }
}
