package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** A view of a log that stops its reader after a number of bytes. */
record LimitedLog(EventLog log, AtomicLong remainingBytes) implements EventLog {

  /** The reader has reached the limit. */
  static final class Exhausted extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  LimitedLog(EventLog log, long maxBytes) {
    this(log, new AtomicLong(maxBytes));
  }

  @Override
  public Page read(Read read) {
    if (remainingBytes.get() <= 0) {
      throw new Exhausted();
    }
    Page page = log.read(read);
    page.events().forEach(each -> remainingBytes.addAndGet(-each.event().data().length));
    return page;
  }

  @Override
  public AppendResult append(Append append) {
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
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return log.awaitBeyond(position, timeout);
  }

  @Override
  public void close() {}
}
