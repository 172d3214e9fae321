package dev.trimaran.cli.stream;

import dev.trimaran.cli.cluster.LocalCluster;
import dev.trimaran.cli.connection.CredentialLookup;
import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.connection.TlsOptions;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.transport.ClientConfigs;
import dev.trimaran.cli.transport.Credentials;
import dev.trimaran.cli.transport.Endpoints;
import dev.trimaran.cli.transport.Service;
import dev.trimaran.cli.transport.TransportErrors;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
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

  /**
   * A gRPC trailer that every response from a node contains. An exception without this trailer was
   * therefore caused by a connection failure and was not sent by a node.
   */
  private static final Metadata.Key<String> CONTENT_TYPE =
      Metadata.Key.of("content-type", Metadata.ASCII_STRING_MARSHALLER);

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
      throw new CliError(
          ExitCode.NOT_FOUND,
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

  private Credentials credentials() {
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
   * Runs {@code work} on the first available endpoint. A failure is thrown as a {@link CliError}.
   */
  <T> T execute(Function<EventClient, T> work) {
    List<String> addresses = endpoints().addresses();
    StatusRuntimeException reason = null;
    for (int i = 0; ; i++) {
      String address = addresses.get(i);
      try (EventClient client = open(address)) {
        return work.apply(client);
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
          throw error(e, addresses);
        }
        reason = reason == null || isResponse(e) || !isResponse(reason) ? e : reason;
        if (i == addresses.size() - 1) {
          throw error(reason, addresses);
        }
      }
    }
  }

  /**
   * Like {@link #execute}, but for a write. The write is not retried if a node may already have
   * received it.
   */
  <T> T executeWrite(Function<EventClient, T> work) {
    return execute(client -> {
      try {
        return work.apply(client);
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() == Status.Code.UNAVAILABLE
            && client.hasSent()
            && !isResponse(e)) {
          throw indefinite("the connection was lost");
        }
        throw e;
      }
    });
  }

  private static CliError indefinite(String reason) {
    return new CliError(
        ExitCode.INDEFINITE,
        "INDEFINITE",
        "the outcome is unknown, so a write may or may not have happened: " + reason,
        "check whether the write was applied before you retry it");
  }

  /** Returns whether the failure is a response from a node rather than a connection failure. */
  private static boolean isResponse(StatusRuntimeException failure) {
    Metadata trailers = failure.getTrailers();
    return trailers != null && trailers.containsKey(CONTENT_TYPE);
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
      try (EventClient client = open(address)) {
        results.put(address, work.apply(address, client));
        hasResponse = true;
      } catch (StatusRuntimeException e) {
        boolean isUnreachable = e.getStatus().getCode() == Status.Code.UNAVAILABLE;
        if (!isUnreachable || !hasResponse && i == addresses.size() - 1) {
          throw error(e, addresses);
        }
        results.put(address, unreachableResult);
      }
    }
    return results;
  }

  /**
   * Like {@link #execute}, but for requests that only the leader serves. If a follower redirects
   * the request, the request is sent to the leader.
   */
  <T> T executeOnLeader(Function<EventClient, T> work) {
    List<String> addresses = new ArrayList<>(endpoints().addresses());
    StatusRuntimeException reason = null;
    for (int i = 0; ; i++) {
      try (EventClient client = open(addresses.get(i))) {
        return work.apply(client);
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.UNAVAILABLE && !kind(e).equals("not-leader")) {
          throw error(e, addresses);
        }
        String host = trailer(e, "leader-endpoint-host");
        String leader =
            (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)
                + ":"
                + trailer(e, "leader-endpoint-port");
        if (!host.isEmpty() && !addresses.contains(leader)) {
          addresses.add(leader);
        }
        reason = reason == null || isResponse(e) || !isResponse(reason) ? e : reason;
        if (i == addresses.size() - 1) {
          throw error(reason, addresses);
        }
      }
    }
  }

  /**
   * Returns an {@code EventLog} client for the event store that these options select. The client
   * connects on first use.
   */
  public EventLog log() {
    return RemoteEventLog.connect(
        ClientConfigs.remote(endpoints().addresses(), credentials()).withTimeout(timeout));
  }

  /**
   * Returns the error type that the server sent in the gRPC trailer named "exception", or an empty
   * string if there is no such trailer.
   */
  static String kind(StatusRuntimeException failure) {
    return trailer(failure, "exception");
  }

  private static String trailer(StatusRuntimeException failure, String name) {
    Metadata trailers = failure.getTrailers();
    String value =
        trailers == null
            ? null
            : trailers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
    return value == null ? "" : value;
  }

  private EventClient open(String address) {
    try {
      return EventClient.open(address, credentials(), timeout);
    } catch (IllegalArgumentException _) {
      throw new CliError(
          ExitCode.USAGE,
          "BAD_ENDPOINT",
          "'" + address + "' is not host:port",
          "specify a host and a port, as in --endpoints " + DEFAULT_ENDPOINT);
    }
  }

  private CliError error(StatusRuntimeException failure, List<String> addresses) {
    Status status = failure.getStatus();
    String kind = kind(failure);
    String text = String.valueOf(status.getDescription());
    if (kind.startsWith("stream-")
        || kind.startsWith("persistent-subscription-")
        || kind.equals("scavenge-not-found")) {
      return new CliError(ExitCode.NOT_FOUND, errorCode(kind), text, "");
    }
    if (kind.equals("wrong-expected-version")) {
      return new CliError(
          ExitCode.NOT_FOUND, errorCode(kind), text, "read the stream, then try again");
    }
    if (TransportErrors.isOtherProtocol(failure) && !isTrimaranExtension(text)) {
      return Service.EVENTS.wrongProtocolError(String.join(", ", addresses));
    }
    return switch (status.getCode()) {
      case UNAVAILABLE -> unreachable(failure, addresses);
      case DEADLINE_EXCEEDED, ABORTED, CANCELLED -> indefinite(text);
      case PERMISSION_DENIED, UNAUTHENTICATED ->
          new CliError(ExitCode.DENIED, "DENIED", text, lookup().deniedHint(credentials()));
      default -> new CliError(ExitCode.FAILED, status.getCode().name(), text, "");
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

  private CliError unreachable(StatusRuntimeException failure, List<String> addresses) {
    if (isResponse(failure)) {
      String reason = trailer(failure, "reason");
      return new CliError(
          ExitCode.FAILED,
          "UNAVAILABLE",
          "the event store is currently unavailable: "
              + failure.getStatus().getDescription()
              + (reason.isEmpty() ? "" : " (" + reason + ")"),
          "check trimaran status, then try again");
    }
    Throwable root = TransportErrors.root(failure);
    String reason = root == failure ? failure.getStatus().getDescription() : root.getMessage();
    return TransportErrors.of(addresses, credentials(), failure)
        .orElseGet(() ->
            new CliError(
                ExitCode.UNREACHABLE,
                "UNREACHABLE",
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
