package dev.trimaran.apichaos.uptime;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.failover.CallOutcome;
import dev.trimaran.events.client.failover.FailoverClient;
import dev.trimaran.events.client.failover.RetryPolicy;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.operations.connection.events.EventClient;
import dev.trimaran.operations.connection.events.EventConnection;
import dev.trimaran.testsupport.Await;
import io.grpc.Channel;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The requests of KurrentDB's clients, on a stream that is deleted afterwards.
 *
 * @param eventBytes the size of an event, which only a scavenge removes from the disk
 */
record EventLoad(Target target, int eventBytes) implements Workload {
  private static final Empty EMPTY = Empty.getDefaultInstance();

  @Override
  public void run(long id) {
    StreamIdentifier stream = EventClient.identifier("deleted-" + id);
    onLeader(channel -> {
      var client = new EventClient(channel, Await.TIMEOUT);
      client.append(append(stream));
      read(client, stream, ReadReq.Options.newBuilder().setCount(10)).forEachRemaining(_ -> {});
      // The subscription stays open until the connection closes.
      Iterator<ReadResp> subscription =
          read(
              client,
              stream,
              ReadReq.Options.newBuilder()
                  .setSubscription(ReadReq.Options.SubscriptionOptions.getDefaultInstance()));
      while (!subscription.next().hasEvent()) {}
      GroupLoad.run(channel, stream);
      var options = DeleteReq.Options.newBuilder().setStreamIdentifier(stream).setAny(EMPTY);
      client.delete(DeleteReq.newBuilder().setOptions(options).build());
    });
  }

  void scavenge() {
    onLeader(channel -> new EventClient(channel, Await.TIMEOUT).startScavenge());
  }

  void transferLeadership() {
    onLeader(channel -> {
      // Unlike the request to resign, a read is redirected to the leader.
      var client = new EventClient(channel, Await.TIMEOUT);
      read(client, EventClient.identifier("none"), ReadReq.Options.newBuilder().setCount(1)).next();
      var _ = OperationsGrpc.newBlockingStub(channel).resignNode(EMPTY);
    });
  }

  private void onLeader(Consumer<Channel> work) {
    var connection = new EventConnection(target.config(Port.EVENTS, "admin"));
    // A blocking call that is abandoned never cancels a timer of its own, which keeps the channel.
    // The earlier deadline of the context replaces those timers.
    try (var context =
            Context.current()
                .withDeadlineAfter(
                    Await.TIMEOUT.toSeconds() / 3, TimeUnit.SECONDS, ForkJoinPool.commonPool());
        FailoverClient client = connection.openLeader()) {
      CallOutcome<Boolean> outcome =
          client.call(
              RetryPolicy.oneRound(CallFailure::isUnavailable).followingLeader(),
              channel -> {
                context.run(() -> work.accept(channel));
                return true;
              });
      if (outcome instanceof CallOutcome.Failed<Boolean> failed) {
        throw failed.last().cause();
      }
    }
  }

  private List<AppendReq> append(StreamIdentifier stream) {
    var options = AppendReq.Options.newBuilder().setStreamIdentifier(stream).setAny(EMPTY);
    List<AppendReq> messages = new ArrayList<>();
    messages.add(AppendReq.newBuilder().setOptions(options).build());
    for (int bytes : List.of(eventBytes, 1)) {
      var event =
          AppendReq.ProposedMessage.newBuilder()
              .setId(UUID.newBuilder().setString(java.util.UUID.randomUUID().toString()))
              .putMetadata("type", "Filled")
              .putMetadata("content-type", "application/octet-stream")
              .setData(ByteString.copyFrom(new byte[bytes]));
      messages.add(AppendReq.newBuilder().setProposedMessage(event).build());
    }
    return messages;
  }

  private static Iterator<ReadResp> read(
      EventClient client, StreamIdentifier stream, ReadReq.Options.Builder options) {
    options
        .setStream(
            ReadReq.Options.StreamOptions.newBuilder().setStreamIdentifier(stream).setStart(EMPTY))
        .setNoFilter(EMPTY)
        .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setString(EMPTY));
    return client.read(ReadReq.newBuilder().setOptions(options).build());
  }
}
