package dev.trimaran.chaos.process.events;

import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.CreateResp;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.PersistentSubscriptionsBlockingStub;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReplayParkedReq;
import dev.trimaran.events.client.shared.Empty;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The consumer group (persistent subscription) that the fault test uses. The group subscribes to
 * {@code $all}, with a filter that selects only the streams that the test writes.
 */
final class ConsumerGroup {

  private static final String NAME = "chaos";
  private static final Empty EMPTY = Empty.getDefaultInstance();
  private static final int BUFFER_SIZE = 50;
  private static final int MESSAGE_TIMEOUT_MILLIS = 1_000;
  private static final int MAX_RETRIES = 3;
  private static final int TIMEOUT_SECONDS = 5;

  private ConsumerGroup() {}

  /**
   * Creates the group. It is not an error if the group already exists, because an earlier attempt
   * may have created it even though the response was lost.
   */
  static void create(Connection connection, Duration timeout) {
    CreateReq request =
        CreateReq.newBuilder()
            .setOptions(
                CreateReq.Options.newBuilder()
                    .setGroupName(NAME)
                    .setSettings(settings())
                    .setAll(
                        CreateReq.AllOptions.newBuilder()
                            .setStart(EMPTY)
                            .setFilter(
                                CreateReq.AllOptions.FilterOptions.newBuilder()
                                    .setStreamIdentifier(
                                        CreateReq.AllOptions.FilterOptions.Expression.newBuilder()
                                            .addPrefix(EventLoad.STREAM_PREFIX))
                                    .setMax(32)
                                    .setCheckpointIntervalMultiplier(1))))
            .build();
    connection.call(
        timeout,
        channel -> {
          try {
            return stub(channel).create(request);
          } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
              throw e;
            }
            return CreateResp.getDefaultInstance();
          }
        });
  }

  private static CreateReq.Settings.Builder settings() {
    return CreateReq.Settings.newBuilder()
        .setMessageTimeoutMs(MESSAGE_TIMEOUT_MILLIS)
        .setMaxRetryCount(MAX_RETRIES)
        .setLiveBufferSize(500)
        .setReadBatchSize(100)
        .setHistoryBufferSize(500)
        .setCheckpointAfterMs(500)
        .setMinCheckpointCount(10)
        .setMaxCheckpointCount(1_000)
        .setConsumerStrategy("RoundRobin");
  }

  /** Redelivers all parked messages, which are the messages that consumers failed to process. */
  static void replayParked(Connection connection, Duration timeout) {
    ReplayParkedReq request =
        ReplayParkedReq.newBuilder()
            .setOptions(
                ReplayParkedReq.Options.newBuilder()
                    .setGroupName(NAME)
                    .setAll(EMPTY)
                    .setNoLimit(EMPTY))
            .build();
    connection.call(timeout, channel -> stub(channel).replayParked(request));
  }

  private static PersistentSubscriptionsBlockingStub stub(Channel channel) {
    return PersistentSubscriptionsGrpc.newBlockingStub(channel)
        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** Returns the request with which a consumer joins the group. */
  static ReadReq connectRequest() {
    return ReadReq.newBuilder()
        .setOptions(
            ReadReq.Options.newBuilder()
                .setAll(EMPTY)
                .setGroupName(NAME)
                .setBufferSize(BUFFER_SIZE)
                .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setString(EMPTY)))
        .build();
  }
}
