package dev.trimaran.events.node.api.records;

import com.google.protobuf.ByteString;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.node.api.append.EventBatch;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.budget.PendingAppend;
import java.util.List;

/**
 * Converts the records of an append (version 2 of KurrentDB's protocol) to events, and enforces the
 * size limits for the append as a whole.
 */
final class RecordBatch {

  private static final int STREAM_BYTES = 32;

  private final EventServices services;
  private final PendingAppend memory;
  private long replyBytes;
  private long bytes;
  private int events;

  RecordBatch(EventServices services, PendingAppend memory) {
    this.services = services;
    this.memory = memory;
  }

  /** Reserves memory for a write or a check, and for its part of the result. */
  void addStream(String stream) {
    long nameBytes = STREAM_BYTES + 3L * stream.length();
    memory.reserve(2 * PendingAppend.itemBytes(nameBytes), nameBytes);
    replyBytes += nameBytes;
  }

  /** Reserves a send buffer for the response, which repeats the names of the streams. */
  void reserveReply() {
    services.memory().reserveReply(replyBytes);
  }

  ProposedEvent event(String stream, AppendRecord record) {
    EventLimits limits = services.limits();
    ProposedEvent event = header(stream, record);
    ByteString data = record.getData();
    bytes += EventBatch.bytes(event) + data.size() + 3L * stream.length();
    if (bytes > limits.appendBytes() - EventBatch.COMMAND_OVERHEAD_BYTES
        || ++events > limits.appendEvents()) {
      throw RecordFailures.appendTooLarge(bytes, limits.appendBytes());
    }
    memory.reserve(2L * event.type().length() + event.metadata().length + data.size());
    return new ProposedEvent(
        event.id(),
        event.type(),
        event.contentType(),
        data.toByteArray(),
        event.metadata(),
        List.of());
  }

  private ProposedEvent header(String stream, AppendRecord record) {
    long jsonBytes = PropertyDocument.workBytes(record);
    try (Claim _ = jsonBytes > MemoryPool.SMALL_BYTES ? services.memory().task(jsonBytes) : null) {
      return ProposedRecords.header(stream, record, services.limits(), services.randomness());
    }
  }
}
