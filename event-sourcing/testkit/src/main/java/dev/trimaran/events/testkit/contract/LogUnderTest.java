package dev.trimaran.events.testkit.contract;

import dev.trimaran.events.toolkit.log.EventLog;

/** Provides the log that the contracts test. */
public interface LogUnderTest {

  /** Returns the open log. It must be the same instance throughout a test. */
  EventLog log();
}
