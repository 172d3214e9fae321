package dev.trimaran.operations.connection.member;

import dev.trimaran.base.retry.NodeSelector;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.kv.GrpcLogin;
import dev.trimaran.client.kv.RequestErrors;
import dev.trimaran.client.transport.GrpcChannels;
import dev.trimaran.client.transport.TransportErrors;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.members.ListMembersRequest;
import dev.trimaran.raft.client.members.MemberChange;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.raft.client.members.MembersGrpc.MembersBlockingStub;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends requests to the member service of the first endpoint that responds. */
public final class MemberClient implements AutoCloseable {

  private final List<String> endpoints;
  private final Credentials credentials;
  private final Duration timeout;
  private final Map<String, ManagedChannel> channels = new HashMap<>();
  private final NodeSelector<String> nodes;

  /** The cluster ID in the first response, or 0. Responses of other clusters are ignored. */
  private long clusterId;

  /** The value of the header {@code authorization}, or null if the client must log in first. */
  private @Nullable String authorization;

  /** Whether the login has shown that the endpoints are ports of the event store. */
  private boolean isEventPort;

  /** Creates a client. No connection is made until the first request. */
  public MemberClient(List<String> endpoints, Credentials credentials, Duration timeout) {
    this.endpoints = new ArrayList<>(endpoints);
    this.nodes = new NodeSelector<>(() -> this.endpoints);
    this.credentials = credentials;
    this.timeout = timeout;
  }

  /**
   * Returns the member list, including the removed members.
   *
   * @param linearizable whether a majority must confirm that the list is current
   * @throws TrimaranException if no endpoint returns the list
   */
  public MemberListing list(boolean linearizable) {
    var request =
        ListMembersRequest.newBuilder()
            .setLinearizable(linearizable)
            .setIncludeRemoved(true)
            .build();
    @Nullable StatusRuntimeException failure = null;
    for (int i = 0; i < endpoints.size(); i++) {
      try {
        MemberListing listing = send(stub -> stub.list(request));
        if (clusterId == 0 || clusterId == listing.getClusterId()) {
          clusterId = listing.getClusterId();
          return listing;
        }
      } catch (StatusRuntimeException e) {
        // Report the error of a node that responded rather than a failed connection.
        failure = failure == null || isUnreachable(failure) ? e : failure;
      }
      nodes.current().ifPresent(nodes::markFailed);
    }
    throw error(failure == null ? Status.UNAVAILABLE.asRuntimeException() : failure, true);
  }

  /**
   * Requests a change. The request is sent once, to an endpoint that has just responded, because a
   * repeated request could be rejected although the first attempt succeeded.
   */
  public MemberChange change(Function<MembersBlockingStub, MemberChange> request) {
    list(false);
    try {
      return send(request);
    } catch (StatusRuntimeException e) {
      throw error(e, false);
    }
  }

  /**
   * Adds the members' advertised addresses to the endpoints, so that the client can follow the
   * removal of the node that it is connected to. These are addresses of the key-value store, so a
   * client that is logged in to the event store does not use them.
   */
  public void discover(MemberListing listing) {
    if (isEventPort) {
      return;
    }
    Listings.current(listing).stream()
        .flatMap(member -> member.getClientUrlsList().stream())
        .map(Listings::address)
        .filter(address -> !endpoints.contains(address))
        .forEachOrdered(endpoints::add);
    endpoints.forEach(nodes::add);
  }

  /** Sends a request to the current endpoint, and again if its token has expired. */
  private <R> R send(Function<MembersBlockingStub, R> request) {
    boolean hasOldToken = authorization != null && credentials.hasLogin() && !isEventPort;
    try {
      return request.apply(stub());
    } catch (StatusRuntimeException e) {
      if (!hasOldToken || KvException.of(e.getStatus(), true).kind() != KvException.Kind.DENIED) {
        throw e;
      }
      authorization = null;
      return request.apply(stub());
    }
  }

  private MembersBlockingStub stub() {
    ManagedChannel channel =
        channels.computeIfAbsent(
            nodes.current().orElseThrow(),
            address -> GrpcChannels.builder(address, credentials).build());
    channel.resetConnectBackoff(); // A node that has restarted is used again immediately.
    if (authorization == null) {
      authorization = logIn(channel);
    }
    return MembersGrpc.newBlockingStub(GrpcLogin.authorized(channel, authorization))
        .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** The key-value store issues a token. The event store takes the password with each request. */
  private String logIn(ManagedChannel channel) {
    try {
      return GrpcLogin.token(channel, credentials, timeout);
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        throw e;
      }
      isEventPort = true;
      return credentials.basicAuthorization();
    }
  }

  private static boolean isUnreachable(StatusRuntimeException failure) {
    return KvException.of(failure.getStatus(), true).kind() == KvException.Kind.UNREACHABLE;
  }

  private TrimaranException error(StatusRuntimeException failure, boolean isRead) {
    String addresses = String.join(", ", endpoints);
    if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
      return new Rejected(
          Rejected.Reason.UNSUPPORTED,
          "UNSUPPORTED",
          addresses + " cannot change members: the server is not Trimaran",
          "for an etcd cluster, use etcdctl member");
    }
    if (TransportErrors.isOtherProtocol(failure)) {
      return Service.KV.wrongProtocolError(addresses);
    }
    KvException classified = KvException.of(failure.getStatus(), isRead);
    boolean isConnectionFailure =
        classified.kind() == KvException.Kind.UNREACHABLE
            || classified.kind() == KvException.Kind.NO_ANSWER && classified.definite();
    return (isConnectionFailure
            ? TransportErrors.of(endpoints, credentials, classified)
            : Optional.<TrimaranException>empty())
        .orElseGet(() ->
            switch (classified.kind()) {
              case REFUSED -> rejected(classified);
              case DENIED -> denied(classified);
              case UNREACHABLE -> unreachable(addresses, classified);
              case UNAVAILABLE, NO_ANSWER ->
                  classified.definite()
                      ? unreachable(addresses, classified)
                      : TrimaranException.outcomeUnknown(
                          "INDEFINITE",
                          "the change may or may not have been recorded: " + classified.text(),
                          "check trimaran member list before you repeat the command");
            });
  }

  private static TrimaranException unreachable(String addresses, KvException failure) {
    String reason = RequestErrors.reason(failure);
    return TrimaranException.unreachable(
            "cannot get the member list from " + addresses + ": " + reason, "")
        .withHint(Phrase.CHECK_MEMBERS);
  }

  /** Converts a denial. The server adds its own advice where a login would not help. */
  private static TrimaranException denied(KvException failure) {
    String[] parts = failure.text().split("; ", 2);
    boolean hasAdvice = parts.length > 1 && failure.code() == Status.Code.PERMISSION_DENIED;
    return hasAdvice
        ? TrimaranException.denied("DENIED", parts[0], parts[1])
        : TrimaranException.denied("DENIED", failure.text(), "").withHint(Phrase.USE_ADMINISTRATOR);
  }

  /** Converts a rejection, whose description has the form "reason; advice". */
  private static TrimaranException rejected(KvException failure) {
    String[] parts = failure.text().split("; ", 2);
    Rejected.Reason kind =
        switch (failure.code()) {
          case INVALID_ARGUMENT -> Rejected.Reason.INVALID_INPUT;
          case NOT_FOUND, ALREADY_EXISTS, FAILED_PRECONDITION -> Rejected.Reason.WRONG_STATE;
          default -> Rejected.Reason.FAILED;
        };
    return new Rejected(kind, failure.code().name(), parts[0], parts.length > 1 ? parts[1] : "");
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
  }
}
