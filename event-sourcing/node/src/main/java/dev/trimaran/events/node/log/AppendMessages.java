package dev.trimaran.events.node.log;

import dev.trimaran.base.Checks;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.ImportEventsRequest;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.events.core.model.AppendCondition;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.node.budget.PendingAppend;

/** Converts append requests from protobuf messages to commands, and converts their results back. */
final class AppendMessages {

  /** A tag's string and its references. */
  private static final int TAG_BYTES = 56;

  private AppendMessages() {}

  /** Estimates the heap for the command of a request and for its result. */
  static long heapBytes(AppendEventsRequest request) {
    long bytes = 0;
    for (var item : request.getCondition().getNone().getItemsList()) {
      bytes += itemBytes(item.getSerializedSize(), item.getTagsCount() + item.getTypesCount());
    }
    for (StreamAppend write : request.getWritesList()) {
      bytes += itemBytes(4L * write.getStream().length(), 0);
      for (var event : write.getEventsList()) {
        bytes += itemBytes(event.getSerializedSize(), event.getTagsCount());
      }
    }
    return bytes;
  }

  static long heapBytes(ImportEventsRequest request) {
    return request.getEventsList().stream()
        .mapToLong(
            event -> itemBytes(event.getSerializedSize(), 2 + event.getEvent().getTagsCount()))
        .sum();
  }

  private static long itemBytes(long bytes, int strings) {
    return PendingAppend.itemBytes(bytes) + (long) strings * TAG_BYTES;
  }

  /**
   * Converts a request to a command.
   *
   * @param created the creation time, in milliseconds since 1970
   */
  static EventCommand command(AppendEventsRequest request, long created) {
    AppendCondition condition =
        request.hasCondition()
            ? new AppendCondition(
                EventMessages.query(request.getCondition().getNone()),
                request.getCondition().getFrom() - 1)
            : null;
    return new EventCommand.Append(
        created, request.getWritesList().stream().map(AppendMessages::write).toList(), condition);
  }

  static EventCommand command(ImportEventsRequest request, long created) {
    return new EventCommand.Import(
        created,
        request.getEventsList().stream()
            .map(event ->
                new ImportedEvent(
                    event.getStream(),
                    event.getRevision(),
                    event.getCreated(),
                    EventMessages.proposed(event.getEvent())))
            .toList());
  }

  private static dev.trimaran.events.core.model.StreamAppend write(StreamAppend message) {
    return new dev.trimaran.events.core.model.StreamAppend(
        message.getStream(),
        expected(message),
        message.getEventsList().stream().map(EventMessages::proposed).toList());
  }

  /** Converts the part of a delete request that names the stream and its expected revision. */
  static dev.trimaran.events.core.model.StreamAppend guard(StreamAppend message) {
    Checks.argument(message.getEventsCount() == 0, "a delete request must not contain events");
    return write(message);
  }

  private static ExpectedRevision expected(StreamAppend message) {
    return switch (message.getExpectedCase()) {
      case REVISION -> ExpectedRevision.exactly(message.getRevision());
      case EXPECTED_NOT_SET -> ExpectedRevision.ANY;
      case EXPECTATION ->
          switch (message.getExpectation()) {
            case ANY -> ExpectedRevision.ANY;
            case NO_STREAM -> ExpectedRevision.NO_STREAM;
            case STREAM_EXISTS -> ExpectedRevision.STREAM_EXISTS;
            case UNRECOGNIZED ->
                throw new IllegalArgumentException(
                    "the expected state must be ANY, NO_STREAM, STREAM_EXISTS or a revision");
          };
    };
  }

  static AppendEventsResponse.Builder response(CommandResult result) {
    var response = AppendEventsResponse.newBuilder();
    switch (result) {
      case CommandResult.Written written -> {
        var message = AppendEventsResponse.Written.newBuilder();
        written.written().forEach(stream -> message.addRevisions(stream.last()));
        response.setWritten(
            message.setPosition(written.position()).setWasThere(written.repeated()));
      }
      case CommandResult.Refused rejected -> {
        var message = AppendEventsResponse.Refused.newBuilder();
        for (CommandResult.Violation violation : rejected.violations()) {
          message.addViolations(
              AppendEventsResponse.Violation.newBuilder()
                  .setWrite(violation.index())
                  .setLast(PageReads.last(violation.actual())));
        }
        response.setRefused(message);
      }
      case CommandResult.ConditionFailed(long position) ->
          response.setConditionFailed(
              AppendEventsResponse.ConditionFailed.newBuilder().setPosition(position));
    }
    return response;
  }
}
