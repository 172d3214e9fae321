package dev.trimaran.events.node.read;

import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.model.EventReader.AllPage;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads pages of {@code $all}. */
final class AllReads {

  private final EventFetcher fetcher;

  AllReads(EventFetcher fetcher) {
    this.fetcher = fetcher;
  }

  AllPage forwards(IndexView view, long from, int maxEvents, int maxBytes, EventSelector selector)
      throws IOException {
    if (from >= view.next()) {
      return new AllPage(List.of(), from, true);
    }
    long to = Math.min(view.next(), from + maxEvents);
    List<FetchedEvent> fetched = fetcher.range(view, from, to, new PageBudget(maxBytes), selector);
    long next = from + fetched.size();
    return new AllPage(events(fetched), next, next >= view.next());
  }

  AllPage backwards(IndexView view, long from, int maxEvents, int maxBytes, EventSelector selector)
      throws IOException {
    long high = Math.min(from, view.next() - 1);
    int count = (int) Math.min(maxEvents, high + 1);
    long low = high - count + 1;
    List<FetchedEvent> fetched =
        new PageBudget(maxBytes)
            .backwards(
                count,
                (start, end, budget) ->
                    fetcher.range(view, low + start, low + end, budget, selector));
    long next = high - fetched.size();
    return new AllPage(events(fetched), next, next < 0);
  }

  private static List<RecordedEvent> events(List<FetchedEvent> fetched) {
    List<RecordedEvent> events = new ArrayList<>(fetched.size());
    for (FetchedEvent item : fetched) {
      if (!item.scavenged()) {
        events.add(item.event());
      }
    }
    return events;
  }
}
