package dev.trimaran.events.node.api.records;

import dev.trimaran.events.client.records.AppendRecordsRequest;
import dev.trimaran.events.client.records.AppendRecordsResponse;
import dev.trimaran.events.client.records.AppendRequest;
import dev.trimaran.events.client.records.AppendSessionResponse;
import dev.trimaran.events.client.records.StreamsServiceGrpc;
import dev.trimaran.events.node.api.call.DiscardingObserver;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.PendingAppend;
import io.grpc.stub.StreamObserver;

/**
 * Version 2 of KurrentDB's streams protocol, which provides atomic appends to multiple streams.
 * Only the leader serves these calls.
 */
public final class RecordsService extends StreamsServiceGrpc.StreamsServiceImplBase {

  private final EventServices services;

  public RecordsService(EventServices services) {
    this.services = services;
  }

  private boolean rejectIfNotLeader(StreamObserver<?> observer) {
    if (services.cluster().isLeader()) {
      return false;
    }
    observer.onError(RecordFailures.notLeader(services.cluster().leader()));
    return true;
  }

  @Override
  public StreamObserver<AppendRequest> appendSession(
      StreamObserver<AppendSessionResponse> observer) {
    return rejectIfNotLeader(observer)
        ? new DiscardingObserver<>()
        : new AppendSessionCall(services, observer);
  }

  @Override
  public void appendRecords(
      AppendRecordsRequest request, StreamObserver<AppendRecordsResponse> observer) {
    if (rejectIfNotLeader(observer)) {
      return;
    }
    PendingAppend memory = services.memory().newAppend();
    try {
      RecordsAppend append = RecordsAppend.of(request, services, memory);
      Replies.send(
          memory.write(() -> services.writer().write(append.command())).thenApply(append::response),
          observer);
    } catch (RuntimeException e) {
      memory.abandon();
      observer.onError(Failures.ofSingleResponse(e));
    }
  }
}
