package dev.trimaran.cli.stream;

import com.google.protobuf.ByteString;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.events.EventClient;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A consumer of a persistent subscription that acknowledges every event. The demo runs one. */
public record AcknowledgingConsumer(
    List<String> endpoints, Credentials credentials, String stream, String group) {

  private static final int BUFFER_SIZE = 50;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(300);

  /** A node that delivers nothing for this long may be paused, so the consumer tries the next. */
  private static final long SILENCE_TIMEOUT_SECONDS = 3;

  /**
   * Consumes events until the thread is interrupted. Tries each node in turn to find the leader.
   */
  public void run() {
    try {
      for (int node = 0; ; node = (node + 1) % endpoints.size()) {
        ManagedChannel channel = EventClient.channel(endpoints.get(node), credentials);
        try {
          consume(channel);
        } catch (StatusException | TimeoutException _) {
          // The node is down or is not the leader, or the group does not exist yet.
        } finally {
          channel.shutdownNow();
        }
        Thread.sleep(RETRY_PAUSE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void consume(ManagedChannel channel)
      throws InterruptedException, StatusException, TimeoutException {
    var call =
        PersistentSubscriptionsGrpc.newBlockingV2Stub(channel)
            .withInterceptors(
                MetadataUtils.newAttachHeadersInterceptor(EventClient.headers(credentials)))
            .read();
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
                .setStreamIdentifier(
                    StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(stream)))
                .setGroupName(group)
                .setBufferSize(BUFFER_SIZE)
                .setUuidOption(
                    ReadReq.Options.UUIDOption.newBuilder().setString(Empty.getDefaultInstance())))
        .build();
  }
}
