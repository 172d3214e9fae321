package dev.trimaran.operations.demo;

import static dev.trimaran.operations.connection.events.EventClient.identifier;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.PersistentSubscriptionsBlockingV2Stub;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.operations.connection.events.EventClient;
import dev.trimaran.operations.connection.events.GroupSettings;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A consumer of a persistent subscription that acknowledges every event. The demo runs one. */
record AcknowledgingConsumer(
    List<String> endpoints, Credentials credentials, String stream, String group) {

  private static final int BUFFER_SIZE = 50;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(300);

  /** A node that delivers nothing for this long may be paused, so the consumer tries the next. */
  private static final long SILENCE_TIMEOUT_SECONDS = 3;

  /**
   * Creates the group, and consumes events until the thread is interrupted. Tries each node in turn
   * to find the leader.
   */
  void run() throws InterruptedException {
    boolean hasGroup = false;
    for (int node = 0; ; node = (node + 1) % endpoints.size()) {
      ManagedChannel channel = EventClient.channel(endpoints.get(node), credentials);
      try {
        var stub =
            PersistentSubscriptionsGrpc.newBlockingV2Stub(channel)
                .withInterceptors(
                    MetadataUtils.newAttachHeadersInterceptor(
                        EventClient.headers("trimaran-demo", credentials)));
        if (!hasGroup) {
          createGroup(stub);
          hasGroup = true;
        }
        consume(stub);
      } catch (StatusException | TimeoutException _) {
        // The node is down or is not the leader.
      } finally {
        channel.shutdownNow();
      }
      Thread.sleep(RETRY_PAUSE);
    }
  }

  private void createGroup(PersistentSubscriptionsBlockingV2Stub stub) throws StatusException {
    var options =
        CreateReq.Options.newBuilder()
            .setGroupName(group)
            .setStreamIdentifier(identifier(stream))
            .setStream(
                CreateReq.StreamOptions.newBuilder()
                    .setStreamIdentifier(identifier(stream))
                    .setStart(Empty.getDefaultInstance()))
            .setSettings(GroupSettings.DEFAULT);
    try {
      var _ =
          stub.withDeadlineAfter(SILENCE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .create(CreateReq.newBuilder().setOptions(options).build());
    } catch (StatusException e) {
      // An earlier attempt that timed out may have created the group.
      if (e.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
        throw e;
      }
    }
  }

  private void consume(PersistentSubscriptionsBlockingV2Stub stub)
      throws InterruptedException, StatusException, TimeoutException {
    var call = stub.read();
    call.write(connectRequest(), SILENCE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    ReadResp message;
    while ((message = call.read(SILENCE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) != null) {
      if (message.hasEvent()) {
        ReadResp.ReadEvent event = message.getEvent();
        var id = (event.hasLink() ? event.getLink() : event.getEvent()).getId();
        var ack = ReadReq.newBuilder().setAck(ReadReq.Ack.newBuilder().addIds(id)).build();
        call.write(ack, SILENCE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
    }
  }

  private ReadReq connectRequest() {
    return ReadReq.newBuilder()
        .setOptions(
            ReadReq.Options.newBuilder()
                .setStreamIdentifier(identifier(stream))
                .setGroupName(group)
                .setBufferSize(BUFFER_SIZE)
                .setUuidOption(
                    ReadReq.Options.UUIDOption.newBuilder().setString(Empty.getDefaultInstance())))
        .build();
  }
}
