package dev.trimaran.events.node.api.protocol;

import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.budget.BusyException;
import dev.trimaran.events.node.group.GroupException;
import dev.trimaran.events.node.group.GroupKey;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.events.node.model.StoreFullException;
import dev.trimaran.raft.node.RaftException;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Creates errors in the form that KurrentDB clients expect: a gRPC status with trailers, where the
 * {@code exception} trailer names the kind of error. The Python client and many applications
 * identify an error by its status description, so each description starts with KurrentDB's exact
 * text. An explanation may follow that text.
 */
public final class Failures {

  private static final Metadata.Key<String> EXCEPTION = key("exception");

  private static final String NOT_READY = "Server Is Not Ready";

  private static final int MAX_TEXT_LENGTH = 8_192;

  private Failures() {}

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /** Creates an error with trailers, which are given as alternating names and values. */
  private static StatusRuntimeException failure(
      Status status, String kind, String text, String... trailers) {
    var metadata = new Metadata();
    metadata.put(EXCEPTION, kind);
    for (int i = 0; i < trailers.length; i += 2) {
      metadata.put(key(trailers[i]), ascii(abbreviated(trailers[i + 1])));
    }
    return status.withDescription(abbreviated(text)).asRuntimeException(metadata);
  }

  /**
   * Replaces characters other than printable ASCII with question marks, because gRPC trailers allow
   * only printable ASCII.
   */
  private static String ascii(String text) {
    var out = new StringBuilder(text.length());
    text.chars().forEach(c -> out.append(c >= ' ' && c < 0x7f ? (char) c : '?'));
    return out.toString();
  }

  /**
   * Returns the error for a node that is not the leader. Clients reconnect to the address in the
   * trailers.
   */
  public static StatusRuntimeException notLeader(ClusterView.@Nullable Member leader) {
    if (leader == null) {
      return notReady("no leader is known yet; try again in a moment");
    }
    return failure(
        Status.NOT_FOUND,
        "not-leader",
        "Leader info available",
        "leader-endpoint-host",
        leader.host(),
        "leader-endpoint-port",
        Integer.toString(leader.port()));
  }

  /** Returns the error for a call that this node cannot serve at present. A retry may succeed. */
  public static StatusRuntimeException notReady(String reason) {
    return Status.UNAVAILABLE.withDescription(NOT_READY + ": " + reason).asRuntimeException();
  }

  /**
   * Returns the error for a request for consumer group information that this node cannot serve at
   * present.
   *
   * <p>A follower normally redirects a client to the leader with the status NOT_FOUND. For this
   * request, the Python client would interpret NOT_FOUND as an empty list of groups, so this error
   * uses UNAVAILABLE instead. On receiving the error, the Java client connects to the leader
   * address in the trailers, and the other clients rediscover the leader.
   */
  public static StatusRuntimeException groupsUnknown(
      String reason, ClusterView.@Nullable Member leader) {
    var trailers = new Metadata();
    trailers.put(key("reason"), ascii(reason));
    if (leader != null) {
      trailers.put(key("leader-endpoint-host"), ascii(leader.host()));
      trailers.put(key("leader-endpoint-port"), Integer.toString(leader.port()));
    }
    return Status.UNAVAILABLE.withDescription(NOT_READY).asRuntimeException(trailers);
  }

  /** Returns the error for a read that starts beyond the end of the log or stream. */
  public static StatusRuntimeException invalidPosition(String start, String source) {
    return invalid(
        "Trying to read from an invalid position. The "
            + start
            + " is beyond the end of "
            + source
            + ". A checkpoint from another store, or from before a restore, is not valid here;"
            + " reset it and read from the start.");
  }

  /** Returns the error for a client that has seen an event which the store no longer has. */
  public static StatusRuntimeException lostEvents(long position) {
    return failure(
        Status.FAILED_PRECONDITION,
        "lost-events",
        "the event store has lost events, including the event at position "
            + position
            + "; after a restore or recovery, restart the application and rebuild read models that"
            + " are stored elsewhere");
  }

  public static StatusRuntimeException streamDeleted(String stream) {
    return failure(
        Status.FAILED_PRECONDITION,
        "stream-deleted",
        "Event stream '" + stream + "' is deleted.",
        "stream-name",
        stream);
  }

  public static StatusRuntimeException indexNotFound(String index) {
    return failure(
        Status.NOT_FOUND,
        "index-not-found",
        "the index "
            + index
            + " does not exist; the available indexes are $idx-all, $idx-ce-<category> and"
            + " $idx-et-<type>",
        "index-name",
        index);
  }

  /**
   * Returns the error for a delete with a wrong expected revision. The error reports the special
   * expected revisions as numbers: -2 for "any", -1 for "no stream", and -4 for "stream exists".
   */
  public static StatusRuntimeException wrongRevision(
      String stream, ExpectedRevision expected, StreamState actual) {
    return wrongRevision(stream, expected, actual, "");
  }

  /**
   * Returns the error for deleting a nonexistent stream. The error includes an explanation, because
   * the expected and actual revisions alone would not show why the delete failed.
   */
  public static StatusRuntimeException nothingToDelete(String stream, ExpectedRevision expected) {
    return wrongRevision(
        stream,
        expected,
        StreamState.ABSENT,
        ". The stream has neither events nor metadata, so there is nothing to delete.");
  }

  private static StatusRuntimeException wrongRevision(
      String stream, ExpectedRevision expected, StreamState actual, String explanation) {
    return failure(
        Status.FAILED_PRECONDITION,
        "wrong-expected-version",
        "Delete failed due to WrongExpectedVersion. Stream: "
            + stream
            + ", Expected version: "
            + Revisions.number(expected)
            + ", Actual version: "
            + actual.revision()
            + explanation,
        "stream-name",
        stream,
        "expected-version",
        Long.toString(Revisions.number(expected)),
        "actual-version",
        Long.toString(actual.revision()));
  }

  public static StatusRuntimeException accessDenied(String text) {
    return failure(Status.PERMISSION_DENIED, "access-denied", "Access Denied: " + text);
  }

  public static StatusRuntimeException userNotFound(String login) {
    return failure(
        Status.NOT_FOUND,
        "user-not-found",
        "User '" + login + "' is not found.",
        "login-name",
        login);
  }

  public static StatusRuntimeException userConflict(String login) {
    return failure(
        Status.FAILED_PRECONDITION,
        "user-conflict",
        "Conflict. The user " + login + " already exists, or was modified concurrently.",
        "login-name",
        login);
  }

  public static StatusRuntimeException scavengeNotFound(String id) {
    return failure(
        Status.NOT_FOUND, "scavenge-not-found", "Scavenge id was invalid.", "scavenge-id", id);
  }

  public static StatusRuntimeException appendTooLarge(int limit) {
    return failure(
        Status.INVALID_ARGUMENT,
        "maximum-append-size-exceeded",
        "Maximum Append Size of " + limit + " Exceeded.",
        "maximum-append-size",
        Integer.toString(limit));
  }

  static StatusRuntimeException eventTooLarge(String id, int bytes, int limit) {
    return failure(
        Status.INVALID_ARGUMENT,
        "maximum-append-event-size-exceeded",
        "Event with Id: "
            + id
            + ", Size: "
            + bytes
            + ", exceeds Maximum Append Event Size of "
            + limit
            + ".",
        "maximum-append-event-size",
        Integer.toString(limit),
        "event-id",
        id,
        "proposed-append-event-size",
        Integer.toString(bytes));
  }

  static StatusRuntimeException missingMetadata(String property) {
    return failure(
        Status.INVALID_ARGUMENT,
        "missing-required-metadata-property",
        "Required Metadata Property '" + property + "' is missing",
        "required-metadata-properties",
        "type,content-type");
  }

  /** Converts a rejected persistent subscription request to a client error. */
  public static StatusRuntimeException of(
      GroupException rejection, ClusterView.@Nullable Member leader) {
    String text = String.valueOf(rejection.getMessage());
    return switch (rejection.reason()) {
      case NOT_LEADER -> notLeader(leader);
      case NOT_READY -> notReady(text);
      case FULL -> Status.RESOURCE_EXHAUSTED.withDescription(text).asRuntimeException();
      case DOES_NOT_EXIST ->
          group(
              Status.NOT_FOUND,
              "persistent-subscription-does-not-exist",
              "does not exist.",
              rejection.key());
      case EXISTS ->
          group(
              Status.ALREADY_EXISTS, "persistent-subscription-exists", "exists.", rejection.key());
      case FAILED ->
          failure(
              Status.INTERNAL,
              "persistent-subscription-failed",
              "Subscription " + describe(rejection.key()) + " failed: '" + text + "'",
              "stream-name",
              rejection.key().stream(),
              "group-name",
              rejection.key().name(),
              "reason",
              text);
    };
  }

  public static StatusRuntimeException groupDropped(GroupKey key) {
    return group(Status.CANCELLED, "persistent-subscription-dropped", "was dropped.", key);
  }

  public static StatusRuntimeException tooManyConsumers(GroupKey key) {
    return failure(
        Status.FAILED_PRECONDITION,
        "maximum-subscribers-reached",
        "Maximum subscriptions reached for subscription " + describe(key) + ".",
        "stream-name",
        key.stream(),
        "group-name",
        key.name());
  }

  private static StatusRuntimeException group(
      Status status, String kind, String predicate, GroupKey key) {
    String text = "Subscription " + describe(key) + " " + predicate;
    return failure(status, kind, text, "stream-name", key.stream(), "group-name", key.name());
  }

  private static String describe(GroupKey key) {
    return "group " + key.name() + " on stream " + key.stream();
  }

  /** A description can quote a request of any size, and gRPC copies it several times. */
  private static String abbreviated(String text) {
    return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "...";
  }

  /** Returns the error for a malformed request. */
  public static StatusRuntimeException invalid(String text) {
    return Status.INVALID_ARGUMENT.withDescription(abbreviated(text)).asRuntimeException();
  }

  /** Converts an internal failure to a client error. */
  public static StatusRuntimeException of(Throwable failure) {
    return switch (failure) {
      case StatusRuntimeException statusError -> statusError;
      case CompletionException wrapped when wrapped.getCause() != null -> of(wrapped.getCause());
      case RaftException raft -> of(raft);
      case BusyException busy ->
          Status.UNAVAILABLE
              .withDescription("Server Is Too Busy: " + busy.getMessage())
              .asRuntimeException();
      case StoreFullException full ->
          Status.RESOURCE_EXHAUSTED.withDescription(full.getMessage()).asRuntimeException();

      case IOException _ -> notReady("a read failed on this node: " + failure.getMessage());
      case UncheckedIOException _ ->
          notReady("a read failed on this node: " + failure.getMessage());
      case IllegalArgumentException rejected -> invalid(String.valueOf(rejected.getMessage()));
      default ->
          Status.INTERNAL
              .withDescription("internal error on this node: " + failure)
              .withCause(failure)
              .asRuntimeException();
    };
  }

  /**
   * Converts the failure of a call of KurrentDB's protocol that has one response. After {@code
   * UNAVAILABLE}, the Java client would end all its other calls, so a busy node aborts the call.
   */
  public static StatusRuntimeException ofSingleResponse(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    StatusRuntimeException error = of(cause);
    return cause instanceof BusyException
            || (cause instanceof RaftException raft
                && raft.reason() == RaftException.Reason.OVERLOADED)
        ? Status.ABORTED.withDescription(error.getStatus().getDescription()).asRuntimeException()
        : error;
  }

  /** Returns the value of the {@code exception} trailer, or an empty string if there is none. */
  public static String kind(StatusRuntimeException failure) {
    Metadata trailers = failure.getTrailers();
    String kind = trailers == null ? null : trailers.get(EXCEPTION);
    return kind == null ? "" : kind;
  }

  /** Returns whether the failure affects the whole node rather than one request. */
  public static boolean isNodeUnavailable(Throwable failure) {
    return failure instanceof RaftException raft
        && switch (raft.reason()) {
          case NO_LEADER, TRANSFER, STOPPED, DISK_FULL -> true;
          case OVERLOADED, TIMEOUT, TOO_LARGE -> false;
        };
  }

  private static StatusRuntimeException of(RaftException failure) {
    String text = String.valueOf(failure.getMessage());
    return switch (failure.reason()) {
      case TIMEOUT ->
          Status.ABORTED.withDescription("Operation timed out: " + text).asRuntimeException();
      case OVERLOADED ->
          Status.UNAVAILABLE.withDescription("Server Is Too Busy: " + text).asRuntimeException();
      case NO_LEADER, TRANSFER, STOPPED -> notReady(text);
      case DISK_FULL ->
          notReady(
              text + " (trimaran stream scavenge frees the space of deleted and expired events)");
      case TOO_LARGE -> invalid(text);
    };
  }
}
