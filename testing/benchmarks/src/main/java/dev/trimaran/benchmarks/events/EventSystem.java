package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import java.io.IOException;
import java.time.Duration;

/** A system under test. It listens on the loopback interface. */
interface EventSystem extends AutoCloseable {

  /** Starts the servers and waits until they are ready. */
  void start() throws IOException, InterruptedException;

  default boolean supports(EventRow row) {
    return row.kind() != EventRow.Kind.CONDITION;
  }

  /** Writes the streams that the read workloads will read, if the system supports reads. */
  default void fill() throws IOException, InterruptedException {}

  /** Adds the streams that {@code larger} has in addition. Later reads choose among all streams. */
  default void grow(EventData larger) throws IOException, InterruptedException {
    throw new UnsupportedOperationException("this program does not support --growth");
  }

  /**
   * Runs a workload in a closed loop, in which each client starts its next call as soon as the
   * previous call completes.
   *
   * @return the result, counted in calls rather than events
   */
  LoadResult run(EventRow row, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws IOException, InterruptedException;

  /** Releases everything that killing the servers would leave behind. */
  @Override
  default void close() {}
}
