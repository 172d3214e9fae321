package dev.trimaran.events.testkit.contract;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;

class MemoryEventLogTest extends EventLogContract implements HandlerContract, ErasureContract {

  private final EventLog log = new MemoryEventLog();

  @Override
  public EventLog log() {
    return log;
  }
}
