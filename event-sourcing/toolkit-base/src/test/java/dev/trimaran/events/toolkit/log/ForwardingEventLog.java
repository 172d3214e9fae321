package dev.trimaran.events.toolkit.log;

import java.time.Duration;

/** Delegates every call to another log, so that a test can override individual methods. */
public abstract class ForwardingEventLog implements EventLog {

  private final EventLog log;

  protected ForwardingEventLog(EventLog log) {
    this.log = log;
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
  public Page read(Read read) {
    return log.read(read);
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return log.awaitBeyond(position, timeout);
  }

  @Override
  public boolean isDurable() {
    return log.isDurable();
  }

  @Override
  public void close() {
    log.close();
  }
}
