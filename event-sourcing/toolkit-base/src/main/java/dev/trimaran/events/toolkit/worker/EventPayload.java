package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Payload;

/** The input of a handler or a projection. The core does not depend on the log's types. */
public record EventPayload(RecordedEvent event) implements Payload.Event {

  /** Returns an item whose key is the event's stream. */
  public static Item itemOf(RecordedEvent event) {
    return new Item(
        event.stream(), event.stream(), event.position(), 0, event.type(), new EventPayload(event));
  }

  /** Returns the event of an item that {@link #itemOf} has created. */
  public static RecordedEvent eventOf(Item item) {
    if (item.payload() instanceof EventPayload(RecordedEvent event)) {
      return event;
    }
    throw new IllegalStateException("the item at position " + item.position() + " has no event");
  }
}
