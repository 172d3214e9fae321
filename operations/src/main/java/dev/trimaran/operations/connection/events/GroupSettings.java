package dev.trimaran.operations.connection.events;

import dev.trimaran.events.client.persistent.CreateReq;

/**
 * The settings of a new consumer group. The protocol has no defaults, so a client sends them all.
 */
public final class GroupSettings {

  public static final CreateReq.Settings DEFAULT =
      CreateReq.Settings.newBuilder()
          .setMessageTimeoutMs(30_000)
          .setMaxRetryCount(10)
          .setMinCheckpointCount(10)
          .setMaxCheckpointCount(1_000)
          .setCheckpointAfterMs(2_000)
          .setLiveBufferSize(500)
          .setHistoryBufferSize(500)
          .setReadBatchSize(20)
          .setConsumerStrategy("RoundRobin")
          .build();

  private GroupSettings() {}
}
