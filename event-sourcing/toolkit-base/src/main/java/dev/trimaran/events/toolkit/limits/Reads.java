package dev.trimaran.events.toolkit.limits;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import java.util.List;

/**
 * Builds reads, and reads past the empty pages that a store returns when it limits the work of one
 * request.
 */
public final class Reads {

  private Reads() {}

  /** Returns a request for all events of the given types. */
  public static Read ofTypes(List<String> types) {
    return Read.matching(new EventQuery(List.of(new EventQuery.Item(types, List.of()))));
  }

  /** Returns the first page that has events, or else the last page. */
  public static Page nonEmpty(EventLog log, Read read) {
    Page page = log.read(read);
    while (page.events().isEmpty() && !page.end()) {
      page = log.read(read.from(page.next()));
    }
    return page;
  }
}
