package dev.trimaran.events.embedded;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A log that can be replaced by a replica which has only its first appends. */
final class FailoverLog implements EventLog {
  private final List<Append> appends = new ArrayList<>();
  private volatile EventLog log;

  FailoverLog(EventLog log) {
    this.log = log;
  }

  synchronized int appends() {
    return appends.size();
  }

  /** Switches to the replica, after {@code otherClients} has had the chance to write to it. */
  synchronized void failOver(EventLog replica, int keptAppends, Runnable otherClients) {
    appends.subList(0, keptAppends).forEach(replica::append);
    otherClients.run();
    log = replica;
  }

  @Override
  public synchronized AppendResult append(Append append) {
    appends.add(append);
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
  public void close() {
    log.close();
  }
}
