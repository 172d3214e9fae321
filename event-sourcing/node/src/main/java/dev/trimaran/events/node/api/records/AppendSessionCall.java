package dev.trimaran.events.node.api.records;

import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.client.records.AppendRequest;
import dev.trimaran.events.client.records.AppendResponse;
import dev.trimaran.events.client.records.AppendSessionResponse;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.BusyException;
import dev.trimaran.events.node.budget.PendingAppend;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Handles one {@code AppendSession} call, in which the client sends one request per stream. After
 * the last request, all of them are written atomically.
 */
final class AppendSessionCall implements StreamObserver<AppendRequest> {

  private final EventServices services;
  private final StreamObserver<AppendSessionResponse> observer;
  private final RecordBatch batch;
  private final PendingAppend memory;
  private final List<StreamAppend> writes = new ArrayList<>();

  /**
   * The lowercase names of the streams seen so far, used to reject duplicates. Names that differ
   * only in case count as duplicates, because they are probably a mistake.
   */
  private final Set<String> streams = new HashSet<>();

  private boolean closed;

  AppendSessionCall(EventServices services, StreamObserver<AppendSessionResponse> observer) {

    this.services = services;
    this.memory = services.memory().newAppend();
    this.observer = observer;
    this.batch = new RecordBatch(services, memory);
  }

  @Override
  public synchronized void onNext(AppendRequest request) {
    if (closed) {
      return;
    }
    try {

      writes.add(write(request));
      memory.awaitClient(this::fail);
    } catch (StatusRuntimeException | BusyException e) {
      fail(e);
    }
  }

  private StreamAppend write(AppendRequest request) {
    String stream = ProposedRecords.stream(request.getStream(), services.limits());
    batch.addStream(stream);
    if (!streams.add(stream.toLowerCase(Locale.ROOT))) {
      throw RecordFailures.duplicateStream(stream);
    }
    if (request.getRecordsCount() == 0) {
      throw Failures.invalid(
          "the append to the stream " + stream + " must contain at least one record");
    }
    ExpectedRevision expected =
        request.hasExpectedRevision()
            ? ProposedRecords.expected(request.getExpectedRevision())
            : ExpectedRevision.ANY;
    List<ProposedEvent> events = new ArrayList<>(request.getRecordsCount());
    for (AppendRecord record : request.getRecordsList()) {
      events.add(batch.event(stream, record));
    }
    return new StreamAppend(stream, expected, events);
  }

  @Override
  public synchronized void onCompleted() {
    if (closed) {
      return;
    }
    if (writes.isEmpty()) {
      fail(RecordFailures.noRequests());
      return;
    }
    try {
      batch.reserveReply();
    } catch (BusyException e) {
      fail(e);
      return;
    }
    closed = true;
    var command = new EventCommand.Append(services.clock().currentTimeMillis(), writes, null);
    writes.clear();
    streams.clear();
    Replies.send(
        memory.write(() -> services.writer().write(command)).thenApply(AppendSessionCall::response),
        observer);
  }

  private static AppendSessionResponse response(CommandResult result) {
    return switch (result) {
      case CommandResult.Written written -> {
        var response =
            AppendSessionResponse.newBuilder().setPosition(Positions.toClient(written.position()));
        for (CommandResult.StreamRevisions stream : written.written()) {
          response.addOutput(
              AppendResponse.newBuilder()
                  .setStream(stream.stream())
                  .setStreamRevision(stream.last())
                  .setPosition(Positions.toClient(written.position())));
        }
        yield response.build();
      }
      case CommandResult.Refused rejected ->
          throw RecordFailures.conflict(rejected.violations().getFirst());
      case CommandResult.ConditionFailed _ ->
          throw Failures.invalid("this call does not support append conditions");
    };
  }

  private synchronized void fail(RuntimeException failure) {
    if (closed) {
      return;
    }
    closed = true;
    writes.clear();
    streams.clear();
    memory.abandon();
    observer.onError(Failures.ofSingleResponse(failure));
  }

  @Override
  public synchronized void onError(Throwable cancelled) {
    closed = true;
    memory.abandon();
  }
}
