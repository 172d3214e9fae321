package dev.trimaran.events.toolkit.history;

import java.util.List;
import java.util.OptionalLong;

/**
 * One page of a history. It ends early once its events have 16 MiB.
 *
 * @param entries the events in the requested direction. An event that an upcaster has split has an
 *     entry for each part, and a removed type has none
 * @param next the value for {@link Paging#from} that selects the next page, or empty if this is the
 *     last page. It stays valid while events are appended
 */
public record HistoryPage(List<HistoryEntry> entries, OptionalLong next) {

  public HistoryPage {
    entries = List.copyOf(entries);
  }
}
