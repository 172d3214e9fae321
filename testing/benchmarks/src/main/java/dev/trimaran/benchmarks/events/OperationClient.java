package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.events.Operation.History;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The connections on which one measurement of an {@link Operation} runs. */
abstract class OperationClient implements AutoCloseable {

  static final long TIMEOUT_SECONDS = 30;
  private static final String TYPE = "benchmark";

  /** The prefix of the streams that this measurement creates. */
  final String prefix = "run" + Long.toHexString(System.nanoTime());

  /**
   * Appends the events to each stream in one transaction, or throws unless each has that length.
   */
  abstract void append(List<String> streams, long length, String type, int events, byte[] data)
      throws Exception;

  abstract LoadResult measureReads(
      Operation.Read read, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws Exception;

  /** Receives the last events of a stream, and returns whether all have arrived. */
  abstract boolean catchUp(History history, int events) throws Exception;

  /** Subscribes to empty streams on a new connection, which releases a permit for each event. */
  abstract void subscribe(List<String> streams, Semaphore received) throws Exception;

  /** Closes all connections. */
  @Override
  public abstract void close();

  /** Writes every {@link History}. */
  final void fill() throws Exception {
    int gap = History.LONG.events / History.SPARSE.events;
    for (long i = 0; i < History.SPARSE.events; i++) {
      extend(History.LONG, i * gap, gap);
      extend(History.SPARSE, i, 1);
    }
    for (long i = 0; i < History.LARGE.events; i++) {
      extend(History.LARGE, i, 1);
    }
  }

  private void extend(History history, long length, int events) throws Exception {
    append(List.of(history.stream), length, history.type, events, data(history.dataBytes));
  }

  final LoadResult measure(
      Operation operation, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws Exception {
    return switch (operation) {
      case Operation.Read read -> measureReads(read, ramp, window, probe);
      case Operation.Append append -> measureAppends(append, ramp, window, probe);
      case Operation.CatchUp(_, int events) ->
          new ClosedLoop().run(List.of(() -> catchUp(History.LONG, events)), ramp, window, probe);
      case Operation.Deliver deliver ->
          new ClosedLoop().run(List.of(deliveries(deliver)), ramp, window, probe);
    };
  }

  LoadResult measureAppends(
      Operation.Append append, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws InterruptedException {
    List<String> streams = newStreams(append.streams());
    byte[] data = data(append.dataBytes());
    var length = new AtomicInteger();
    ClosedLoop.Call call =
        () -> {
          append(streams, length.getAndAdd(append.events()), TYPE, append.events(), data);
          return true;
        };
    return new ClosedLoop().run(List.of(call), ramp, window, probe);
  }

  private ClosedLoop.Call deliveries(Operation.Deliver deliver) throws Exception {
    List<String> streams = newStreams(deliver.streams());
    var received = new Semaphore(0);
    int perConnection = deliver.subscribers() / deliver.connections();
    for (int first = 0; first < deliver.subscribers(); first += perConnection) {
      IntStream subscribers = IntStream.range(first, first + perConnection);
      subscribe(subscribers.mapToObj(i -> streams.get(i % streams.size())).toList(), received);
    }
    byte[] data = data(History.LONG.dataBytes);
    var appended = new AtomicInteger();
    return () -> {
      int number = appended.getAndIncrement();
      append(List.of(streams.get(number % streams.size())), number / streams.size(), TYPE, 1, data);
      return received.tryAcquire(
          deliver.subscribers() / streams.size(), TIMEOUT_SECONDS, TimeUnit.SECONDS);
    };
  }

  private List<String> newStreams(int count) {

    return IntStream.range(0, count).mapToObj(i -> RequestFields.stream(prefix, i)).toList();
  }

  /** The data is random, so that PostgreSQL cannot compress it. */
  private static byte[] data(int bytes) {
    byte[] data = new byte[bytes];
    new SplittableRandom(49).nextBytes(data);
    return data;
  }
}
