package dev.trimaran.chaos.process.events;

import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.client.shared.UUID;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.concurrent.CountDownLatch;

/**
 * A consumer in the test's consumer group (persistent subscription). It acknowledges most messages.
 * It asks the server to retry or park (set aside) some messages, and ignores a few. If its gRPC
 * call ends or the group does not exist, the consumer reconnects after a pause.
 */
final class CompetingConsumer implements Runnable {

  private final Connection connection;
  private final ConsumerReplies replies;

  CompetingConsumer(Connection connection, ConsumerReplies replies) {
    this.connection = connection;
    this.replies = replies;
  }

  @Override
  public void run() {
    connection.keepSubscribed(channel -> {
      Call call = new Call();
      var requests = PersistentSubscriptionsGrpc.newStub(channel).read(call);
      requests.onNext(ConsumerGroup.connectRequest());
      try {
        call.ended.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /**
   * Handles one gRPC call to the subscription. It replies to each message on the thread that
   * received the message.
   */
  private final class Call implements ClientResponseObserver<ReadReq, ReadResp> {

    private final CountDownLatch ended = new CountDownLatch(1);
    private @org.jspecify.annotations.Nullable ClientCallStreamObserver<ReadReq> requests;

    @Override
    public void beforeStart(ClientCallStreamObserver<ReadReq> stream) {
      requests = stream;
    }

    @Override
    public void onNext(ReadResp message) {
      if (!message.hasEvent() || requests == null) {
        return;
      }
      ReadResp.ReadEvent.RecordedEvent event = message.getEvent().getEvent();
      UUID id = event.getId();
      switch (replies.replyTo(event.getData().toStringUtf8())) {
        case ACK ->
            requests.onNext(
                ReadReq.newBuilder().setAck(ReadReq.Ack.newBuilder().addIds(id)).build());
        case RETRY -> requests.onNext(nack(id, ReadReq.Nack.Action.Retry));
        case PARK -> requests.onNext(nack(id, ReadReq.Nack.Action.Park));
        case SILENCE -> {}
      }
    }

    private static ReadReq nack(UUID id, ReadReq.Nack.Action action) {
      return ReadReq.newBuilder()
          .setNack(ReadReq.Nack.newBuilder().addIds(id).setAction(action).setReason("chaos"))
          .build();
    }

    @Override
    public void onError(Throwable failure) {
      ended.countDown();
    }

    @Override
    public void onCompleted() {
      ended.countDown();
    }
  }
}
