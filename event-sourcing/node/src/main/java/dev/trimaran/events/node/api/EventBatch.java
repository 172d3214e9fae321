package dev.trimaran.events.node.api;

import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ProposedEvent;
import java.util.ArrayList;
import java.util.List;

/** Collects the events of an append and checks the limits. */
final class EventBatch {

  /** An upper bound on the size of a command, excluding its events, in bytes. */
  static final long COMMAND_OVERHEAD_BYTES = 1024;

  private final EventLimits limits;
  private final List<ProposedEvent> events = new ArrayList<>();
  private long bytes;

  EventBatch(EventLimits limits) {
    this.limits = limits;
  }

  void add(ProposedEvent event) {
    bytes += bytes(event);
    if (bytes > limits.appendBytes() - COMMAND_OVERHEAD_BYTES
        || events.size() == limits.appendEvents()) {
      throw Failures.appendTooLarge(limits.appendBytes());
    }
    events.add(event);
  }

  /** Estimates the size of an event in the log, including its id, length prefixes and type. */
  static long bytes(ProposedEvent event) {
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
