package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A running system under test. It listens on the loopback interface and keeps its files in a
 * temporary directory. Closing it stops the system and deletes the directory.
 */
interface EventSystem extends AutoCloseable {

  /** Returns whether the system supports the workload. */
  boolean supports(EventRow row);

  /**
   * Writes the streams that the read workloads will read. A system that does not support reads
   * writes nothing.
   */
  void fill(EventsPlan plan) throws IOException, InterruptedException;

  /**
   * Runs a workload in a closed loop, in which each client starts its next call as soon as the
   * previous call completes.
   *
   * @return the result, counted in calls rather than events
   */
  LoadResult run(EventRow row, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws IOException, InterruptedException;

  /** Returns the current process IDs of the servers. */
  List<Long> pids();

  /** Prevents the logs and data from being deleted on close, and returns their directory. */
  Path keepFiles();

  @Override
  void close() throws IOException;
}
