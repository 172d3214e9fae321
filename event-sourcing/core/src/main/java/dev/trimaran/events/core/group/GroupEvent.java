package dev.trimaran.events.core.group;

import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event that a consumer group has read, either directly or through a link (an event that points
 * to another event).
 *
 * @param id the id that consumers acknowledge: the link's id if there is a link, otherwise the
 *     event's id
 * @param place the event's revision in the group's source stream, or its position if the source is
 *     {@code $all}. If {@code replayed} is true, this is the revision in the dead-letter stream
 * @param replayed whether the event is being replayed from the group's dead-letter stream of parked
 *     messages
 * @param pin the routing key, if the group sends all events with the same key to one consumer;
 *     otherwise empty
 * @param event the event, or null if a link points to an event that does not exist
 * @param link the link that pointed to the event, if the group is configured to follow links
 */
public record GroupEvent(
    EventId id,
    long place,
    boolean replayed,
    String pin,
    @Nullable RecordedEvent event,
    @Nullable RecordedEvent link) {

  /** The objects that track the delivery of a message. */
  private static final int MESSAGE_BYTES = 400;

  private static final byte[] NO_BYTES = {};

  /** Returns a copy with only what is needed to route the event, park it and read it again. */
  public GroupEvent header() {
    return new GroupEvent(id, place, replayed, pin, header(event), header(link));
  }

  private static @Nullable RecordedEvent header(@Nullable RecordedEvent full) {
    if (full == null) {
      return null;
    }
    var empty =
        new ProposedEvent(full.event().id(), "", ContentType.BINARY, NO_BYTES, NO_BYTES, List.of());
    return new RecordedEvent(
        full.position(), full.stream(), full.revision(), full.created(), empty);
  }

  /** Returns a copy without the linked event, for a consumer that is not allowed to read it. */
  public GroupEvent unresolved() {
    return new GroupEvent(id, place, replayed, pin, null, link);
  }

  /** Returns the creation time, in milliseconds since 1970. */
  long created() {
    RecordedEvent source = event == null ? link : event;
    return source == null ? 0 : source.created();
  }

  /** Returns the approximate memory footprint in bytes. */
  public long bytes() {
    return MESSAGE_BYTES + 2L * pin.length() + EventSizes.of(event) + EventSizes.of(link);
  }
}
