package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;

/** A log that runs a hook before each read, to inject faults. */
final class FaultyLog extends ForwardingEventLog {

  private final Runnable beforeRead;

  private FaultyLog(EventLog log, Runnable beforeRead) {
    super(log);
    this.beforeRead = beforeRead;
  }

  static EventLog over(EventLog log, Runnable beforeRead) {
    return new FaultyLog(log, beforeRead);
  }

  @Override
  public Page read(Read read) {
    beforeRead.run();
    return super.read(read);
  }
}
