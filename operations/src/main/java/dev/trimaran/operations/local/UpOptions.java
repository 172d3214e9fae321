package dev.trimaran.operations.local;

import java.time.Duration;

/**
 * The settings for {@link LocalCluster#up}.
 *
 * @param chaos whether to allow fault injection until the cluster is stopped
 * @param timeout how long to wait until all nodes are ready
 * @param extendsTimeout whether to wait longer while the nodes copy data
 */
public record UpOptions(
    LayoutRequest layout,
    RingRequest ring,
    SecurityRequest security,
    FlagChange flags,
    boolean chaos,
    Duration timeout,
    boolean extendsTimeout) {

  /** Starts the existing cluster, or three new nodes on the default ports. */
  public static final UpOptions DEFAULT =
      new UpOptions(
          LayoutRequest.DEFAULT,
          RingRequest.DEFAULT,
          SecurityRequest.DEFAULT,
          FlagChange.NONE,
          false,
          Duration.ofSeconds(60),
          true);
}
