package dev.trimaran.events.node.api.records;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import dev.trimaran.events.client.errors.NotLeaderNodeErrorDetails;
import dev.trimaran.events.client.recorderrors.AppendConsistencyViolationErrorDetails;
import dev.trimaran.events.client.recorderrors.AppendRecordSizeExceededErrorDetails;
import dev.trimaran.events.client.recorderrors.AppendTransactionSizeExceededErrorDetails;
import dev.trimaran.events.client.recorderrors.ConsistencyViolation;
import dev.trimaran.events.client.recorderrors.StreamAlreadyInAppendSessionErrorDetails;
import dev.trimaran.events.client.recorderrors.StreamDeletedErrorDetails;
import dev.trimaran.events.client.recorderrors.StreamRevisionConflictErrorDetails;
import dev.trimaran.events.client.recorderrors.StreamTombstonedErrorDetails;
import dev.trimaran.events.client.rpc.Status;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Revisions;
import dev.trimaran.events.node.model.ClusterView;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates errors for version 2 of KurrentDB's protocol. Each error is a gRPC status with one
 * details message in the {@code grpc-status-details-bin} trailer.
 */
final class RecordFailures {

  /**
   * With one details message, KurrentDB's status has the same encoding as {@code
   * google.rpc.Status}.
   */
  private static final Metadata.Key<byte[]> DETAILS =
      Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);

  private RecordFailures() {}

  private static StatusRuntimeException failure(Code code, String text, Message details) {
    return failure(code, text, details, new Metadata());
  }

  private static StatusRuntimeException failure(
      Code code, String text, Message details, Metadata trailers) {
    Status status =
        Status.newBuilder()
            .setCodeValue(code.value())
            .setMessage(text)
            .setDetails(Any.pack(details))
            .build();
    trailers.put(DETAILS, status.toByteArray());
    return code.toStatus().withDescription(text).asRuntimeException(trailers);
  }

  /**
   * Returns the error for a node that is not the leader. It carries the details of both protocol
   * versions, because some clients understand only the older version.
   */
  static StatusRuntimeException notLeader(ClusterView.@Nullable Member leader) {
    StatusRuntimeException legacy = Failures.notLeader(leader);
    Metadata trailers = legacy.getTrailers();
    if (leader == null || trailers == null) {
      return legacy;
    }
    var node =
        NotLeaderNodeErrorDetails.NodeInfo.newBuilder()
            .setHost(leader.host())
            .setPort(leader.port())
            .setNodeId(leader.id().toString());
    return failure(
        Code.FAILED_PRECONDITION,
        String.valueOf(legacy.getStatus().getDescription()),
        NotLeaderNodeErrorDetails.newBuilder().setCurrentLeader(node).build(),
        trailers);
  }

  static StatusRuntimeException recordTooLarge(String stream, String id, int bytes, int limit) {
    return failure(
        Code.INVALID_ARGUMENT,
        "the record " + id + " has " + bytes + " bytes, but the maximum is " + limit,
        AppendRecordSizeExceededErrorDetails.newBuilder()
            .setStream(stream)
            .setRecordId(id)
            .setSize(bytes)
            .setMaxSize(limit)
            .build());
  }

  static StatusRuntimeException appendTooLarge(long bytes, int limit) {
    return failure(
        Code.ABORTED,
        "the append has "
            + bytes
            + " bytes, but the maximum is "
            + limit
            + "; split it into smaller appends",
        AppendTransactionSizeExceededErrorDetails.newBuilder()
            .setSize((int) Math.min(bytes, Integer.MAX_VALUE))
            .setMaxSize(limit)
            .build());
  }

  static StatusRuntimeException duplicateStream(String stream) {
    return failure(
        Code.ABORTED,
        "the stream "
            + stream
            + " is already part of this append; put all its records in one request",
        StreamAlreadyInAppendSessionErrorDetails.newBuilder().setStream(stream).build());
  }

  static StatusRuntimeException noRequests() {
    return io.grpc.Status.FAILED_PRECONDITION
        .withDescription("an append session must contain at least one request")
        .asRuntimeException();
  }

  static StatusRuntimeException conflict(CommandResult.Violation violation) {
    String stream = violation.stream();
    if (violation.actual().kind() == StreamState.Kind.TOMBSTONED) {
      return failure(
          Code.FAILED_PRECONDITION,
          "the stream " + stream + " is permanently deleted",
          StreamTombstonedErrorDetails.newBuilder().setStream(stream).build());
    }
    if (Revisions.isDeleted(violation.expected(), violation.actual())) {
      return failure(
          Code.FAILED_PRECONDITION,
          "the stream " + stream + " is deleted",
          StreamDeletedErrorDetails.newBuilder().setStream(stream).build());
    }
    return failure(
        Code.FAILED_PRECONDITION,
        "the stream "
            + stream
            + " is at revision "
            + violation.actual().revision()
            + ", which is not the expected revision",
        StreamRevisionConflictErrorDetails.newBuilder()
            .setStream(stream)
            .setExpectedRevision(Revisions.number(violation.expected()))
            .setActualRevision(violation.actual().revision())
            .build());
  }

  /**
   * Returns the details of a failed consistency check.
   *
   * @param index the index of the check in its request
   */
  static ConsistencyViolation violation(
      int index, String stream, ExpectedRevision expected, StreamState actual) {
    return ConsistencyViolation.newBuilder()
        .setCheckIndex(index)
        .setStreamState(
            ConsistencyViolation.StreamStateViolation.newBuilder()
                .setStream(stream)
                .setExpectedState(Revisions.number(expected))
                .setActualState(Revisions.number(actual)))
        .build();
  }

  static StatusRuntimeException violations(List<ConsistencyViolation> violations) {
    return failure(
        Code.FAILED_PRECONDITION,
        violations.size() == 1
            ? "a check failed: nothing was written"
            : violations.size() + " checks failed: nothing was written",
        AppendConsistencyViolationErrorDetails.newBuilder().addAllViolations(violations).build());
  }
}
