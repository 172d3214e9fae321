package dev.trimaran.events.node.model;

import dev.trimaran.events.core.group.EventSizes;
import dev.trimaran.events.core.model.IndexedName;
import dev.trimaran.events.core.model.RecordedEvent;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The events from which a page of a link stream was computed. They let a reader resolve the links
 * without searching the index and reading the log again for each link.
 */
public final class KnownTargets {

  public static final KnownTargets NONE = new KnownTargets();

  /** A larger event is read again, so that a slow client does not hold it in memory. */
  private static final int MAX_EVENT_BYTES = 16 << 10;

  private static final int ENTRY_BYTES = 64;

  /** A computed link has the position of its event. */
  private final Map<Long, RecordedEvent> byPosition = new HashMap<>();

  private long heapBytes;
  private @Nullable RecordedEvent lastVisible;

  private KnownTargets() {}

  public static KnownTargets of(String stream, LinkReader.LinkPage page) {
    IndexedName name = IndexedName.parse(stream);
    if (name == null || name.kind() == IndexedName.Kind.STREAM_LINKS) {
      return NONE; // $streams also has links to events that a scavenge has removed.
    }
    var known = new KnownTargets();
    for (LinkReader.Link link : page.links()) {
      RecordedEvent event = link.target();
      long bytes = EventSizes.of(event);
      // If the event is itself a link, a category points to the final target instead.
      if (bytes <= MAX_EVENT_BYTES && !event.type().equals(LinkReader.Link.TYPE)) {
        known.byPosition.put(event.position(), event);
        known.heapBytes += ENTRY_BYTES + bytes;
      }
    }
    return known;
  }

  public long heapBytes() {
    return heapBytes;
  }

  /** Returns the target of a link in the page, or null if {@link LinkTarget#read} must decide. */
  public @Nullable RecordedEvent find(RecordedEvent link, EventReader reader) throws IOException {
    RecordedEvent event = byPosition.get(link.position());
    if (event == null || !(followsVisible(event) || reader.isVisible(event))) {
      return null;
    }
    lastVisible = event;
    return event;
  }

  /** Limits and deletions hide only the beginning of a stream. */
  private boolean followsVisible(RecordedEvent event) {
    return lastVisible != null
        && event.revision() == lastVisible.revision() + 1
        && event.created() >= lastVisible.created()
        && event.stream().equals(lastVisible.stream());
  }
}
