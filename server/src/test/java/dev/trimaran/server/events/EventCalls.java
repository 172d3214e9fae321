package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.join;
import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.testsupport.Await;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Calls to one node of an event store, without a client's failover and retries. */
public final class EventCalls {

  private static final Empty EMPTY = Empty.getDefaultInstance();

  private EventCalls() {}

  /** Waits until one of three nodes considers itself the leader, and returns its number. */
  public static int leader(InProcessCluster cluster) {
    return Await.value(
        "the event store has a leader",
        () -> Stream.of(1, 2, 3).filter(node -> leads(cluster.host(node))).findAny());
  }

  private static boolean leads(RaftHost host) {
    return host.topology().self().equals(host.eventGroup().view().leader());
  }

  /** Appends an event to the stream "s". The event's ID is derived from the number. */
  public static AppendResp append(
      InProcessCluster cluster, int node, int number, String metadata, ByteString data)
      throws InterruptedException, StatusException {
    BlockingClientCall<AppendReq, AppendResp> call =
        StreamsGrpc.newBlockingV2Stub(cluster.channel(node, Port.EVENTS))
            .withDeadlineAfter(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .append();
    var stream = StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8("s"));
    call.write(
        AppendReq.newBuilder()
            .setOptions(AppendReq.Options.newBuilder().setStreamIdentifier(stream).setAny(EMPTY))
            .build());
    call.write(
        AppendReq.newBuilder()
            .setProposedMessage(
                AppendReq.ProposedMessage.newBuilder()
                    .setId(UUID.newBuilder().setString(new java.util.UUID(1, number).toString()))
                    .putMetadata("type", "written")
                    .putMetadata("content-type", "application/octet-stream")
                    .setCustomMetadata(ByteString.copyFromUtf8(metadata))
                    .setData(data))
            .build());
    call.halfClose();
    return requireNonNull(call.read());
  }

  /** Returns a node's events, including every event that was acknowledged before this call. */
  public static List<ReadResp.ReadEvent> all(InProcessCluster cluster, int node) {
    join(cluster.host(node).eventGroup().readIndex());
    ReadReq request =
        ReadReq.newBuilder()
            .setOptions(
                ReadReq.Options.newBuilder()
                    .setAll(ReadReq.Options.AllOptions.newBuilder().setStart(EMPTY))
                    .setNoFilter(EMPTY)
                    .setCount(Long.MAX_VALUE)
                    .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setString(EMPTY)))
            .build();
    List<ReadResp.ReadEvent> events = new ArrayList<>();
    StreamsGrpc.newBlockingStub(cluster.channel(node, Port.EVENTS))
        .read(request)
        .forEachRemaining(answer -> {
          if (answer.hasEvent()) {
            events.add(answer.getEvent());
          }
        });
    return events;
  }
}
