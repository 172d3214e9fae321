package dev.trimaran.events.node.oracle;

import dev.trimaran.events.core.model.ProposedEvent;

/** Receives each event that the model records. */
interface EventSink {
  void recorded(long position, int number, String stream, long revision, ProposedEvent event);
}
