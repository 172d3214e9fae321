package dev.trimaran.chaos.process.run;

import dev.trimaran.chaos.process.cluster.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The recording clients of one system, together with the checker for their results. The {@link
 * Runner} calls all methods from one thread.
 */
public interface Workload extends AutoCloseable {

  /** Returns the name used in reports, such as {@code kv}. */
  String name();

  /**
   * Returns the meters to which the clients report acknowledged writes. The workload is available
   * only if all meters see writes, so a sharded system uses one meter for each key.
   */
  List<OutageMeter> meters();

  /** Starts the clients. The cluster is ready. */
  void start() throws IOException, InterruptedException;

  /** Notifies the clients that nodes were added to or removed from the cluster. */
  default void membersChanged() {}

  /** Notifies the clients that they must connect again, with the cluster's new connector. */
  default void connectorChanged() {}

  /**
   * Sends reads to a node that was cut off from the cluster and may still hold stale data.
   *
   * @return a future that completes when all reads have an outcome
   */
  default CompletableFuture<Void> readFrom(Node node) {
    return CompletableFuture.completedFuture(null);
  }

  /** Stops the clients from starting further writes. */
  void stop() throws InterruptedException;

  /**
   * Compares the final data of every member with the clients' results. This method is called after
   * {@link #stop}, and only if the cluster has recovered.
   */
  Findings checkNodes() throws IOException, InterruptedException;

  /**
   * Checks the clients' results alone. This method is called last, even if the cluster has not
   * recovered.
   */
  default Findings checkHistory() {
    return Findings.NONE;
  }

  /** Writes the recorded history into the directory of a run whose files are kept. */
  default void saveHistory(Path directory) throws IOException {}

  @Override
  void close();
}
