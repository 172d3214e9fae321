package dev.trimaran.events.embedded.growth;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Counts the reads and writes of all threads. */
final class CountingLog implements EventLog {
  interface Operation {
    void run() throws Exception;
  }

  private final EventLog log;
  private final AtomicReference<Cost> cost = new AtomicReference<>(Cost.ZERO);

  CountingLog(EventLog log) {
    this.log = log;
  }

  /** Returns the log itself, for the reads with which a test waits or verifies. */
  EventLog uncounted() {
    return log;
  }

  /** Returns the work of all threads while the operation runs. Calls must not overlap. */
  Cost measure(Operation operation) throws Exception {
    cost.set(Cost.ZERO);
    operation.run();
    return cost.getAndSet(Cost.ZERO);
  }

  private static long size(ProposedEvent event) {
    return (long) event.data().length + event.metadata().length;
  }

  @Override
  public Page read(Read read) {
    Page page = log.read(read);
    long bytes = page.events().stream().mapToLong(each -> size(each.event())).sum();
    cost.accumulateAndGet(new Cost(page.events().size(), bytes, 1, 0), Cost::plus);
    return page;
  }

  @Override
  public AppendResult append(Append append) {
    long bytes =
        append.writes().stream()
            .flatMap(write -> write.events().stream())
            .mapToLong(CountingLog::size)
            .sum();
    cost.accumulateAndGet(new Cost(0, 0, 0, bytes), Cost::plus);
    return log.append(append);
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return log.delete(stream, expected);
  }

  @Override
  public void truncate(String stream, long before) {
    log.truncate(stream, before);
  }

  @Override
  public boolean forget(String subject) {
    return log.forget(subject);
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return log.awaitBeyond(position, timeout);
  }

  @Override
  public void report(ProjectionReport report) {
    log.report(report);
  }

  @Override
  public List<String> endpoints() {
    return log.endpoints();
  }

  /** Leaves the log open, so that a test can close a store and start another. */
  @Override
  public void close() {}
}
