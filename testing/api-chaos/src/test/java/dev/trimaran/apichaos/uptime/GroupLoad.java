package dev.trimaran.apichaos.uptime;

import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.DeleteReq;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.operations.connection.events.EventClient;
import dev.trimaran.operations.connection.events.GroupSettings;
import dev.trimaran.testsupport.Await;
import io.grpc.Channel;
import io.grpc.StatusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The life of a persistent subscription, whose consumer acknowledges one event and parks another.
 */
final class GroupLoad {
  private static final Empty EMPTY = Empty.getDefaultInstance();
  private static final String GROUP = "group";

  private GroupLoad() {}

  static void run(Channel channel, StreamIdentifier stream) {
    var groups = new EventClient(channel, Await.TIMEOUT).groups();
    var creation =
        CreateReq.Options.newBuilder()
            .setGroupName(GROUP)
            .setStream(
                CreateReq.StreamOptions.newBuilder().setStreamIdentifier(stream).setStart(EMPTY))
            .setSettings(GroupSettings.DEFAULT);
    var _ = groups.create(CreateReq.newBuilder().setOptions(creation).build());
    try {
      consume(channel, stream);
    } catch (StatusException e) {
      throw e.getStatus().asRuntimeException(e.getTrailers());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    var deletion = DeleteReq.Options.newBuilder().setGroupName(GROUP).setStreamIdentifier(stream);
    var _ = groups.delete(DeleteReq.newBuilder().setOptions(deletion).build());
  }

  private static void consume(Channel channel, StreamIdentifier stream)
      throws StatusException, InterruptedException {
    var call =
        PersistentSubscriptionsGrpc.newBlockingV2Stub(channel)
            .withDeadlineAfter(Await.TIMEOUT)
            .read();
    var options =
        ReadReq.Options.newBuilder()
            .setStreamIdentifier(stream)
            .setGroupName(GROUP)
            .setBufferSize(10)
            .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setString(EMPTY));
    call.write(ReadReq.newBuilder().setOptions(options).build());
    List<UUID> ids = new ArrayList<>();
    while (ids.size() < 2) {
      ReadResp message = Objects.requireNonNull(call.read(), "the subscription has ended");
      if (message.hasEvent()) {
        ids.add(message.getEvent().getEvent().getId());
      }
    }
    var park = ReadReq.Nack.newBuilder().addIds(ids.getLast()).setAction(ReadReq.Nack.Action.Park);
    call.write(
        ReadReq.newBuilder().setAck(ReadReq.Ack.newBuilder().addIds(ids.getFirst())).build());
    call.write(ReadReq.newBuilder().setNack(park).build());
  }
}
