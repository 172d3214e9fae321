package dev.trimaran.events.node.api.append;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.ProposedMessages;
import dev.trimaran.events.node.budget.PendingAppend;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects the events of an append and checks the limits. */
public final class EventBatch {

  /** An upper bound on the size of a command, excluding its events, in bytes. */
  public static final long COMMAND_OVERHEAD_BYTES = 1024;

  private final EventLimits limits;
  private final PendingAppend memory;
  private final List<ProposedEvent> events = new ArrayList<>();
  private long bytes;

  EventBatch(EventLimits limits, PendingAppend memory) {
    this.memory = memory;
    this.limits = limits;
  }

  /** Checks the limits before the memory, because a client retries only after the second error. */
  void add(UUID id, Map<String, String> metadata, ByteString customMetadata, ByteString data) {
    ProposedEvent header =
        ProposedMessages.header(id, metadata, data.size() + customMetadata.size(), limits);
    long payloadBytes = (long) data.size() + customMetadata.size();
    bytes += bytes(header) + payloadBytes;
    if (bytes > limits.appendBytes() - COMMAND_OVERHEAD_BYTES
        || events.size() == limits.appendEvents()) {
      throw Failures.appendTooLarge(limits.appendBytes());
    }
    memory.reserve(payloadBytes + 2L * header.type().length());
    events.add(
        new ProposedEvent(
            header.id(),
            header.type(),
            header.contentType(),
            data.toByteArray(),
            customMetadata.toByteArray(),
            List.of()));
  }

  /** Estimates the size of an event in the log, including its id, length prefixes and type. */
  public static long bytes(ProposedEvent event) {
    return 64L + 3L * event.type().length() + event.data().length + event.metadata().length;
  }

  List<ProposedEvent> events() {
    return events;
  }

  /** Returns the estimated total size of the events in bytes. */
  long bytes() {
    return bytes;
  }

  /** Drops the events. */
  void clear() {
    events.clear();
    bytes = 0;
  }
}
