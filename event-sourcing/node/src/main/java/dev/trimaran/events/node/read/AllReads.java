package dev.trimaran.events.node.read;

import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.model.EventReader.AllPage;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads pages of {@code $all}. */
final class AllReads {

  /** How many positions a backwards read fetches at a time. */
  private static final int BACKWARD_BATCH = 256;

  private final EventFetcher fetcher;

  AllReads(EventFetcher fetcher) {
    this.fetcher = fetcher;
  }

  AllPage forwards(IndexView view, long from, int maxEvents, int maxBytes) throws IOException {
    if (from >= view.next()) {
      return new AllPage(List.of(), from, true);
    }
    long to = Math.min(view.next(), from + maxEvents);
    List<FetchedEvent> fetched = fetcher.range(view, from, to, maxBytes);
    List<RecordedEvent> events = new ArrayList<>(fetched.size());
    for (FetchedEvent item : fetched) {
      if (!item.scavenged()) {
        events.add(item.event());
      }
    }
    long next = from + fetched.size();
    return new AllPage(events, next, next >= view.next());
  }

  AllPage backwards(IndexView view, long from, int maxEvents, int maxBytes) throws IOException {
    long position = Math.min(from, view.next() - 1);
    long end = Math.max(-1, position - maxEvents);
    int step = BACKWARD_BATCH;
    long bytes = 0;
    List<RecordedEvent> events = new ArrayList<>();
    while (position > end) {
      long low = Math.max(end + 1, position - step + 1);
      List<FetchedEvent> fetched = fetcher.range(view, low, position + 1, maxBytes);
      if (fetched.size() < position - low + 1) {
        step = (int) ((position - low + 1) / 2); // large events: fetch fewer at a time, down to one
        continue;
      }
      for (FetchedEvent item : fetched.reversed()) {
        bytes += item.bytes();
        if (bytes > maxBytes && !events.isEmpty()) {
          return new AllPage(events, position, false);
        }
        if (!item.scavenged()) {
          events.add(item.event());
        }
        position--;
      }
    }
    return new AllPage(events, Math.max(position, -1), position < 0);
  }
}
