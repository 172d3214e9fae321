package dev.trimaran.events.toolkit;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A log on which one query also finds the events of some types by the tags that they lack. The
 * condition of an append stays as it is, because new events have their tags.
 */
record RetaggedLog(
    EventLog log, EventQuery query, List<String> types, UnaryOperator<RecordedEvent> retag)
    implements EventLog {

  @Override
  public Page read(Read read) {
    if (!read.selection().equals(new Selection.Matching(query))) {
      return log.read(read);
    }
    List<EventQuery.Item> items = new ArrayList<>(query.items());
    items.add(new EventQuery.Item(types, List.of()));
    Page page =
        log.read(
            new Read(
                new Selection.Matching(new EventQuery(items)),
                read.from(),
                read.direction(),
                read.maxEvents(),
                read.latest()));
    return new Page(
        page.events().stream().map(retag).filter(event -> query.matches(event.event())).toList(),
        page.next(),
        page.end(),
        page.last());
  }

  @Override
  public AppendResult append(Append append) {
    return log.append(append);
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return log.delete(stream, expected);
  }

  @Override
  public void truncate(String stream, long before) {
    log.truncate(stream, before);
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return log.awaitBeyond(position, timeout);
  }

  @Override
  public void close() {
    log.close();
  }
}
