package dev.trimaran.events.toolkit.limits;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;

/** Reads past the empty pages that a store returns when it limits the work of one request. */
public final class Reads {

  private Reads() {}

  /** Returns the first page that has events, or else the last page. */
  public static Page nonEmpty(EventLog log, Read read) {
    Page page = log.read(read);
    while (page.events().isEmpty() && !page.end()) {
      page = log.read(read.from(page.next()));
    }
    return page;
  }
}
