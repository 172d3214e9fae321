/**
 * Contract tests for implementations of {@link dev.trimaran.events.toolkit.log.EventLog}. Extend
 * {@link dev.trimaran.events.testkit.contract.EventLogContract} and provide the log to test.
 */
@NullMarked
package dev.trimaran.events.testkit.contract;

import org.jspecify.annotations.NullMarked;
