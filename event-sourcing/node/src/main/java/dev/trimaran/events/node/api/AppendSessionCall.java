package dev.trimaran.events.node.api;

import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.client.records.AppendRequest;
import dev.trimaran.events.client.records.AppendResponse;
import dev.trimaran.events.client.records.AppendSessionResponse;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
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
  private final MemoryBudget.Reservation reservation;
  private final List<StreamAppend> writes = new ArrayList<>();

  /**
   * The lowercase names of the streams seen so far, used to reject duplicates. Names that differ
   * only in case count as duplicates, because they are probably a mistake.
   */
  private final Set<String> streams = new HashSet<>();

  private boolean closed;

  AppendSessionCall(
      EventServices services,
      MemoryBudget appends,
      StreamObserver<AppendSessionResponse> observer) {
    this.services = services;
    this.reservation = appends.newReservation();
    this.observer = observer;
    this.batch = new RecordBatch(services);
  }

  @Override
  public void onNext(AppendRequest request) {
    if (closed) {
      return;
    }
    try {
      if (!reservation.tryReserve(request.getSerializedSize())) {
        throw Failures.busy("pending appends");
      }
      writes.add(write(request));
    } catch (StatusRuntimeException e) {
      fail(e);
    }
  }

  private StreamAppend write(AppendRequest request) {
    String stream = ProposedRecords.stream(request.getStream(), services.limits());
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
  public void onCompleted() {
    if (closed) {
      return;
    }
    if (writes.isEmpty()) {
      fail(RecordFailures.noRequests());
      return;
    }
    closed = true;
    var command = new EventCommand.Append(services.clock().currentTimeMillis(), writes, null);
    try {
      Replies.send(
          services
              .write(command)
              .whenComplete((result, failure) -> reservation.releaseAll())
              .thenApply(AppendSessionCall::response),
          observer);
    } catch (IllegalArgumentException e) {
      fail(Failures.of(e));
    }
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
      case CommandResult.ConditionFailed ignored ->
          throw Failures.invalid("this call does not support append conditions");
    };
  }

  private void fail(StatusRuntimeException failure) {
    closed = true;
    writes.clear();
    reservation.releaseAll();
    observer.onError(failure);
  }

  @Override
  public void onError(Throwable cancelled) {
    closed = true;
    reservation.releaseAll();
  }
}
