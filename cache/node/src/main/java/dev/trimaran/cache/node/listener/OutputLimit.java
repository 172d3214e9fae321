package dev.trimaran.cache.node.listener;

/**
 * The limit on a client's unsent replies, above which the client is disconnected ({@code
 * client-output-buffer-limit}).
 *
 * @param hardBytes the size above which the client is disconnected immediately, or 0 for no limit
 * @param softBytes the size above which the client is disconnected after {@code softSeconds}, or 0
 *     for no limit
 * @param softSeconds how long the soft limit may be exceeded continuously
 */
public record OutputLimit(long hardBytes, long softBytes, int softSeconds) {

  private static final long MIB = 1024L * 1024;

  /** The Redis default for normal clients. */
  public static final OutputLimit NORMAL = new OutputLimit(0, 0, 0);

  /** The Redis default for replicas. */
  public static final OutputLimit REPLICA = new OutputLimit(256 * MIB, 64 * MIB, 60);

  /** The Redis default for Pub/Sub subscribers. */
  public static final OutputLimit PUBSUB = new OutputLimit(32 * MIB, 8 * MIB, 60);
}
