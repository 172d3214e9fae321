package dev.trimaran.events.core.group;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that events occupy. */
public final class EventSizes {

  private static final int EVENT_BYTES = 168;
  private static final int STRING_BYTES = 48;

  private EventSizes() {}

  public static long of(@Nullable RecordedEvent recorded) {
    if (recorded == null) {
      return 0;
    }
    ProposedEvent event = recorded.event();
    return EVENT_BYTES
        + 2L * (recorded.stream().length() + event.type().length())
        + HeapSizes.ofArray(event.data().length)
        + HeapSizes.ofArray(event.metadata().length)
        + ofStrings(event.tags());
  }

  public static long of(List<RecordedEvent> events) {
    long bytes = 0;
    for (RecordedEvent event : events) {
      bytes += of(event);
    }
    return bytes;
  }

  public static long ofStrings(Collection<String> strings) {
    long bytes = 0;
    for (String string : strings) {
      bytes += STRING_BYTES + 2L * string.length();
    }
    return bytes;
  }
}
