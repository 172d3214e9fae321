package dev.trimaran.raft.kv.api.errors;

import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.model.MembershipException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** The errors of etcd's member API, with the exact messages that its clients match. */
public final class MemberErrors {

  private MemberErrors() {}

  /**
   * Converts a failed membership change.
   *
   * @param voters the current number of voters
   */
  public static StatusRuntimeException of(MembershipException failure, int voters) {
    return switch (failure.reason()) {
      case NOT_FOUND -> Statuses.of(KvError.MEMBER_NOT_FOUND);
      case INVALID -> badUrls();
      case DUPLICATE_ID, DUPLICATE_NAME -> rejected("etcdserver: member ID already exist");
      case DUPLICATE_ADDRESS -> rejected("etcdserver: Peer URLs already exists");
      case NOT_LEARNER -> rejected("etcdserver: can only promote a learner member");
      case NOT_CAUGHT_UP ->
          rejected("etcdserver: can only promote a learner member which is in sync with leader");
      case NO_QUORUM ->
          voters == 1
              ? rejected("etcdserver: re-configuration failed due to not enough started members")
              : Statuses.of(KvError.UNHEALTHY);
      case UNAVAILABLE -> Statuses.of(KvError.UNHEALTHY);
      case OUTCOME_UNKNOWN -> Statuses.of(KvError.TIMEOUT);
      case TOO_MANY_MEMBERS, UPGRADE_PENDING -> rejected("trimaran: " + failure.getMessage());
    };
  }

  public static StatusRuntimeException badUrls() {
    return invalid("etcdserver: given member URLs are invalid");
  }

  /** Returns the error for a URL that etcd accepts, but that no node could listen on. */
  public static StatusRuntimeException unsupportedScheme(String url) {
    String problem =
        url.startsWith("https://")
            ? "this node has no TLS between members; configure peer TLS on all members, or use"
            : "Unix sockets are not supported; use";
    return invalid(
        "trimaran: the peer URL is '%s', but %s http://host:port".formatted(url, problem));
  }

  private static StatusRuntimeException invalid(String text) {
    return Status.INVALID_ARGUMENT.withDescription(text).asRuntimeException();
  }

  private static StatusRuntimeException rejected(String text) {
    return Status.FAILED_PRECONDITION.withDescription(text).asRuntimeException();
  }
}
