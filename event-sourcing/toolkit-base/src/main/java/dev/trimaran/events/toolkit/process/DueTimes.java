package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.deadlines.StoredDeadlines;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Loads the due times of a checkpoint's deadlines once, however often its status is requested. */
final class DueTimes {
  private record Loaded(Instant updated, ProcessProgress progress, Supplier<LongStream> timesUs) {
    boolean isOf(StoredWorker worker) {
      return updated.equals(worker.updated()) && progress.equals(worker.progress());
    }
  }

  private final Map<String, Loaded> byName = new ConcurrentHashMap<>();

  /**
   * Returns the due times in microseconds, without the processes that have a backlog.
   *
   * @throws LimitedLog.Exhausted if loading needs more than the given number of bytes
   */
  LongStream of(StoredWorker worker, long maxBytes) {
    WorkerLog streams = worker.streams();
    Loaded loaded = byName.get(streams.name());
    if (loaded == null || !loaded.isOf(worker)) {
      var limited =
          new WorkerLog(new LimitedLog(streams.log(), maxBytes), streams.kind(), streams.name());
      long[] timesUs =
          StoredDeadlines.active(limited, worker.progress()).stream()
              .mapToLong(deadline -> WorkerClock.micros(deadline.due()))
              .toArray();
      loaded = new Loaded(worker.updated(), worker.progress(), () -> LongStream.of(timesUs));
      byName.put(streams.name(), loaded);
    }
    return loaded.timesUs().get();
  }
}
