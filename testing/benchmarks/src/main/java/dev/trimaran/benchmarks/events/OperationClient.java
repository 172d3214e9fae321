package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;

/** The connections on which one measurement of an {@link Operation} runs. */
interface OperationClient extends AutoCloseable {

  long TIMEOUT_SECONDS = 30;

  /**
   * Appends the events to each stream in one transaction, or throws unless each has that length.
   */
  void append(List<String> streams, long length, String type, int events, byte[] data)
      throws Exception;

  LoadResult measure(Operation.Read read, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws Exception;

  /** Receives a stream from its start, and returns whether all events have arrived. */
  boolean catchUp(Operation.History history) throws Exception;

  /** Subscribes to empty streams on a new connection, which releases a permit for each event. */
  void subscribe(List<String> streams, Semaphore received) throws Exception;

  /** Closes all connections. */
  @Override
  void close();
}
