package dev.trimaran.events.toolkit.remote;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.events.client.log.AppendCondition;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.EventQuery;
import dev.trimaran.events.client.log.ReadEventsResponse;
import dev.trimaran.events.client.log.SeenEvent;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the request and result types of {@link dev.trimaran.events.toolkit.log.EventLog}
 * and the corresponding gRPC messages.
 */
final class LogMessages {

  private static final int ID_BYTES = 16;

  private LogMessages() {}

  static AppendEventsRequest request(Append append, List<SeenEvent> seen) {
    var request = AppendEventsRequest.newBuilder().addAllSeen(seen);
    append.writes().forEach(write -> request.addWrites(write(write)));
    if (append.condition() != null) {
      request.setCondition(
          AppendCondition.newBuilder()
              .setNone(query(append.condition().none()))
              .setFrom(append.condition().after() + 1));
    }
    return request.build();
  }

  static StreamAppend write(dev.trimaran.events.toolkit.log.StreamAppend write) {
    var message = StreamAppend.newBuilder().setStream(write.stream());
    switch (write.expected()) {
      case ExpectedRevision.Any _ -> message.setExpectation(StreamAppend.Expectation.ANY);
      case ExpectedRevision.NoStream _ ->
          message.setExpectation(StreamAppend.Expectation.NO_STREAM);
      case ExpectedRevision.StreamExists _ ->
          message.setExpectation(StreamAppend.Expectation.STREAM_EXISTS);
      case ExpectedRevision.Exactly(long revision) -> message.setRevision(revision);
    }
    write.events().forEach(event -> message.addEvents(event(event)));
    return message.build();
  }

  /**
   * Converts an event to a gRPC message. The event's byte arrays are not copied, which is safe
   * because they must not be modified.
   */
  private static dev.trimaran.events.client.log.ProposedEvent event(ProposedEvent event) {
    ByteBuffer id = ByteBuffer.allocate(ID_BYTES);
    id.putLong(event.id().getMostSignificantBits());
    id.putLong(event.id().getLeastSignificantBits()).flip();
    return dev.trimaran.events.client.log.ProposedEvent.newBuilder()
        .setId(ByteString.copyFrom(id))
        .setType(event.type())
        .setContentType(
            switch (event.contentType()) {
              case JSON -> dev.trimaran.events.client.log.ContentType.JSON;
              case BINARY -> dev.trimaran.events.client.log.ContentType.BINARY;
            })
        .setData(UnsafeByteOperations.unsafeWrap(event.data()))
        .setMetadata(UnsafeByteOperations.unsafeWrap(event.metadata()))
        .addAllTags(event.tags())
        .build();
  }

  static EventQuery query(dev.trimaran.events.toolkit.log.EventQuery query) {
    var message = EventQuery.newBuilder();
    for (var item : query.items()) {
      message.addItems(
          EventQuery.Item.newBuilder().addAllTypes(item.types()).addAllTags(item.tags()));
    }
    return message.build();
  }

  static AppendResult result(Append append, AppendEventsResponse response) {
    return switch (response.getResultCase()) {
      case WRITTEN -> {
        AppendEventsResponse.Written written = response.getWritten();
        yield new AppendResult.Written(
            written.getRevisionsList(), written.getPosition(), written.getWasThere());
      }
      case REFUSED ->
          new AppendResult.Refused(
              response.getRefused().getViolationsList().stream()
                  .map(violation -> violation(append, violation))
                  .toList());
      case CONDITION_FAILED ->
          new AppendResult.ConditionFailed(response.getConditionFailed().getPosition());
      case RESULT_NOT_SET ->
          throw new IllegalStateException("the node's response contains no result");
    };
  }

  private static AppendResult.Violation violation(
      Append append, AppendEventsResponse.Violation violation) {
    var write = append.writes().get(violation.getWrite());
    return new AppendResult.Violation(
        violation.getWrite(), write.stream(), write.expected(), violation.getLast());
  }

  /**
   * Returns the last event that an append has written, or null if there is none or it is unknown.
   */
  static @Nullable SeenEvent latest(AppendEventsRequest request, AppendEventsResponse response) {
    List<StreamAppend> writes =
        request.getWritesList().stream().filter(write -> write.getEventsCount() > 0).toList();
    // The writes of a repeated append may have been stored in another order.
    boolean isAmbiguous = response.getWritten().getWasThere() && writes.size() > 1;
    return !response.hasWritten() || writes.isEmpty() || isAmbiguous
        ? null
        : seen(
            response.getWritten().getPosition(),
            writes.getLast().getEventsList().getLast().getId());
  }

  /** Returns the event of a page that has the highest position, or null if the page is empty. */
  static @Nullable SeenEvent latest(ReadEventsResponse page) {
    return page.getEventsList().stream()
        .max(Comparator.comparingLong(event -> event.getPosition()))
        .map(event -> seen(event.getPosition(), event.getEvent().getId()))
        .orElse(null);
  }

  private static SeenEvent seen(long position, ByteString id) {
    return SeenEvent.newBuilder().setPosition(position).setId(id).build();
  }

  static List<RecordedEvent> events(List<dev.trimaran.events.client.log.RecordedEvent> messages) {
    return messages.stream().map(LogMessages::event).toList();
  }

  private static RecordedEvent event(dev.trimaran.events.client.log.RecordedEvent message) {
    dev.trimaran.events.client.log.ProposedEvent event = message.getEvent();
    ByteBuffer id = event.getId().asReadOnlyByteBuffer();
    return new RecordedEvent(
        message.getPosition(),
        message.getStream(),
        message.getRevision(),
        Instant.ofEpochMilli(message.getCreated()),
        new ProposedEvent(
            new UUID(id.getLong(), id.getLong()),
            event.getType(),
            event.getContentType() == dev.trimaran.events.client.log.ContentType.JSON
                ? ContentType.JSON
                : ContentType.BINARY,
            event.getData().toByteArray(),
            event.getMetadata().toByteArray(),
            event.getTagsList()));
  }
}
