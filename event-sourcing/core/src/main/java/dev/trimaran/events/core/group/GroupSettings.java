package dev.trimaran.events.core.group;

import dev.trimaran.base.Checks;

/**
 * The settings of a group.
 *
 * @param resolveLinks whether links are followed
 * @param start where the group begins to read: a stream's revision, or a position of {@code $all}
 * @param extraStatistics whether statistics have the age of the oldest unacknowledged message
 * @param messageTimeoutMs after which an unacknowledged message is retried; 0: never
 * @param maxRetryCount retries before a message is parked
 * @param liveBufferSize messages waiting for a consumer, once the group has reached the end
 * @param readBatchSize messages that are read at a time
 * @param historyBufferSize messages waiting for a consumer, before that
 * @param checkpointAfterMs between two checkpoints of at least {@code minCheckpointCount} messages
 * @param maxCheckpointCount messages after which a checkpoint is due immediately
 * @param maxSubscriberCount consumers at a time; 0: any number
 */
public record GroupSettings(
    boolean resolveLinks,
    long start,
    boolean extraStatistics,
    int messageTimeoutMs,
    int maxRetryCount,
    int liveBufferSize,
    int readBatchSize,
    int historyBufferSize,
    int checkpointAfterMs,
    int minCheckpointCount,
    int maxCheckpointCount,
    int maxSubscriberCount,
    ConsumerStrategy strategy) {

  /** The largest size of each buffer. */
  public static final int LARGEST_BUFFER = 100_000;

  public GroupSettings {
    Checks.argument(start >= 0, "the start of a group must not be negative");
    Checks.argument(messageTimeoutMs >= 0, "the message timeout must not be negative");
    Checks.argument(maxRetryCount >= 0, "the maximum retry count must not be negative");
    buffer(liveBufferSize, "live buffer");
    buffer(historyBufferSize, "history buffer");
    buffer(readBatchSize, "read batch");
    Checks.argument(
        readBatchSize < historyBufferSize,
        "the read batch size must be smaller than the history buffer size");
    Checks.argument(checkpointAfterMs >= 0, "the checkpoint interval must not be negative");
    Checks.argument(minCheckpointCount >= 0, "the minimum checkpoint count must not be negative");
    Checks.argument(maxCheckpointCount > 0, "the maximum checkpoint count must be at least 1");
    Checks.argument(maxSubscriberCount >= 0, "the maximum subscriber count must not be negative");
  }

  private static void buffer(int size, String name) {
    Checks.argument(
        size > 0 && size <= LARGEST_BUFFER,
        "the " + name + " size must be between 1 and " + LARGEST_BUFFER);
  }

  /** The same settings with another start. */
  public GroupSettings withStart(long place) {
    return new GroupSettings(
        resolveLinks,
        place,
        extraStatistics,
        messageTimeoutMs,
        maxRetryCount,
        liveBufferSize,
        readBatchSize,
        historyBufferSize,
        checkpointAfterMs,
        minCheckpointCount,
        maxCheckpointCount,
        maxSubscriberCount,
        strategy);
  }

  /** KurrentDB's defaults, from the first event on. */
  public static GroupSettings defaults() {
    return new GroupSettings(
        false,
        0,
        false,
        30_000,
        10,
        500,
        20,
        500,
        2_000,
        10,
        1_000,
        0,
        ConsumerStrategy.ROUND_ROBIN);
  }
}
