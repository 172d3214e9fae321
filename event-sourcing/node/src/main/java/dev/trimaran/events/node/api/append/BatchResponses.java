package dev.trimaran.events.node.api.append;

import com.google.protobuf.Any;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import dev.trimaran.events.client.rpc.Code;
import dev.trimaran.events.client.rpc.Status;
import dev.trimaran.events.client.shared.AccessDenied;
import dev.trimaran.events.client.shared.AllStreamPosition;
import dev.trimaran.events.client.shared.BadRequest;
import dev.trimaran.events.client.shared.MaximumAppendSizeExceeded;
import dev.trimaran.events.client.shared.StreamDeleted;
import dev.trimaran.events.client.shared.Timeout;
import dev.trimaran.events.client.shared.WrongExpectedVersion;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.protocol.Revisions;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/**
 * Builds the responses for a {@code Streams.BatchAppend} call. Each response identifies the append,
 * its stream and the expected revision. An error response has a status code and a details message.
 */
final class BatchResponses {

  private static final Empty EMPTY = Empty.getDefaultInstance();

  private BatchResponses() {}

  private static BatchAppendResp.Builder response(OpenAppend append) {
    BatchAppendReq.Options options = append.options;
    var response =
        BatchAppendResp.newBuilder()
            .setCorrelationId(append.correlation)
            .setStreamIdentifier(options.getStreamIdentifier());
    switch (options.getExpectedStreamPositionCase()) {
      case STREAM_POSITION -> response.setStreamPosition(options.getStreamPosition());
      case NO_STREAM -> response.setNoStream(EMPTY);
      case ANY -> response.setAny(EMPTY);
      case STREAM_EXISTS -> response.setStreamExists(EMPTY);
      case EXPECTEDSTREAMPOSITION_NOT_SET -> {}
    }
    return response;
  }

  static BatchAppendResp of(OpenAppend append, CommandResult result) {
    var response = response(append);
    return switch (result) {
      case CommandResult.Written written -> response.setSuccess(success(append, written)).build();
      case CommandResult.Refused rejected ->
          response.setError(rejection(append.options, rejected.violations().getFirst())).build();
      case CommandResult.ConditionFailed _ ->
          response.setError(badRequest("this call does not support append conditions")).build();
    };
  }

  private static BatchAppendResp.Success success(OpenAppend append, CommandResult.Written written) {
    var success = BatchAppendResp.Success.newBuilder();
    long last = written.written().getFirst().last();
    if (last < 0) {
      success.setNoStream(EMPTY);
    } else {
      success.setCurrentRevision(last);
    }
    if (append.isEmpty()) {
      success.setNoPosition(EMPTY);
    } else {
      success.setPosition(
          AllStreamPosition.newBuilder()
              .setCommitPosition(Positions.toClient(written.position()))
              .setPreparePosition(Positions.toClient(written.position())));
    }
    return success.build();
  }

  private static Status rejection(
      BatchAppendReq.Options options, CommandResult.Violation violation) {
    if (Revisions.isDeleted(violation.expected(), violation.actual())) {
      return status(
          Code.NOT_FOUND,
          "Event stream '" + violation.stream() + "' is deleted.",
          StreamDeleted.newBuilder().setStreamIdentifier(options.getStreamIdentifier()).build());
    }
    var wrongVersion = WrongExpectedVersion.newBuilder();
    long actual = violation.actual().revision();
    if (actual < 0) {
      wrongVersion.setCurrentNoStream(EMPTY);
    } else {
      wrongVersion.setCurrentStreamRevision(actual);
    }
    switch (violation.expected()) {
      case ExpectedRevision.Any _ -> wrongVersion.setExpectedAny(EMPTY);
      case ExpectedRevision.StreamExists _ -> wrongVersion.setExpectedStreamExists(EMPTY);
      case ExpectedRevision.Exactly(long revision) ->
          wrongVersion.setExpectedStreamPosition(revision);
      case ExpectedRevision.NoStream _ -> wrongVersion.setExpectedNoStream(EMPTY);
      case ExpectedRevision.SoftDeleted _ -> wrongVersion.setExpectedNoStream(EMPTY);
      case ExpectedRevision.Tombstoned _ -> wrongVersion.setExpectedNoStream(EMPTY);
    }
    return status(
        Code.ALREADY_EXISTS,
        "the stream " + violation.stream() + " is not at the expected revision",
        wrongVersion.build());
  }

  /**
   * Returns the response for an append that failed or whose outcome is unknown.
   *
   * @param limit the maximum append size in bytes, which the response includes if the append was
   *     too large
   */
  static BatchAppendResp failed(OpenAppend append, Throwable failure, int limit) {
    return response(append).setError(error(failure, limit)).build();
  }

  private static Status error(Throwable failure, int limit) {
    return switch (failure) {
      case TimeoutException _ -> timeout();
      case CompletionException wrapped when wrapped.getCause() != null ->
          error(wrapped.getCause(), limit);
      default -> error(Failures.of(failure), limit);
    };
  }

  private static Status timeout() {
    return status(
        Code.DEADLINE_EXCEEDED,
        "the append timed out and may or may not have been written; retry it with the same event"
            + " ids",
        Timeout.getDefaultInstance());
  }

  private static Status error(StatusRuntimeException failure, int limit) {
    String text = String.valueOf(failure.getStatus().getDescription());
    return switch (Failures.kind(failure)) {
      case "access-denied" ->
          status(Code.PERMISSION_DENIED, text, AccessDenied.getDefaultInstance());
      case "maximum-append-size-exceeded" ->
          status(
              Code.INVALID_ARGUMENT,
              text,
              MaximumAppendSizeExceeded.newBuilder().setMaxAppendSize(limit).build());
      default ->
          switch (failure.getStatus().getCode()) {
            case INVALID_ARGUMENT -> badRequest(text);
            case ABORTED, DEADLINE_EXCEEDED -> timeout();
            // The Node client shows the text only for a detail that it does not know.
            default ->
                status(
                    Code.forNumber(failure.getStatus().getCode().value()),
                    text,
                    Empty.getDefaultInstance());
          };
    };
  }

  private static Status badRequest(String text) {
    return status(Code.INVALID_ARGUMENT, text, BadRequest.newBuilder().setMessage(text).build());
  }

  private static Status status(Code code, String text, Message detail) {
    return Status.newBuilder().setCode(code).setMessage(text).setDetails(Any.pack(detail)).build();
  }
}
