package dev.trimaran.events.node.api;

import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ProposedEvent;

/**
 * Converts the records of an append (version 2 of KurrentDB's protocol) to events, and enforces the
 * size limits for the append as a whole.
 */
final class RecordBatch {

  private final EventServices services;
  private long bytes;
  private int events;

  RecordBatch(EventServices services) {
    this.services = services;
  }

  ProposedEvent event(String stream, AppendRecord record) {
    EventLimits limits = services.limits();
    ProposedEvent event = ProposedRecords.event(stream, record, limits, services.randomness());
    bytes += EventBatch.bytes(event) + 3L * stream.length();
    if (bytes > limits.appendBytes() - EventBatch.COMMAND_OVERHEAD_BYTES
        || ++events > limits.appendEvents()) {
      throw RecordFailures.appendTooLarge(bytes, limits.appendBytes());
    }
    return event;
  }
}
