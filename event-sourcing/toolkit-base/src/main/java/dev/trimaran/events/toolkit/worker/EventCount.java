package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.core.Settings;
import java.util.List;

/**
 * Counts events at a bounded cost. A log can count only by reading, so this class reads the first
 * events, divides the remaining positions into sections, and extrapolates from a sample of each.
 */
final class EventCount {
  private static final int MAX_EXACT_EVENTS = 10_000;
  private static final long MAX_EXACT_BYTES = 16 << 20;
  private static final int PAGE_EVENTS = 2_000;
  private static final int SECTIONS = 16;
  private static final int SAMPLE_EVENTS = 128;

  private final EventLog log;
  private long events;
  private long oldestUs = Settings.NEVER;
  private boolean isEstimated;
  private long readEvents;
  private long readBytes;

  EventCount(EventLog log) {
    this.log = log;
  }

  long events() {
    return events;
  }

  /** Returns when the oldest event was recorded, or {@link Settings#NEVER}. */
  long oldestUs() {
    return oldestUs;
  }

  boolean isEstimated() {
    return isEstimated;
  }

  /** Returns the number of events that were read, where each KiB of a large event counts as one. */
  long cost() {
    return Math.max(readEvents, readBytes >> 10);
  }

  /** Adds only the first event of a request. */
  void addFirst(Read request) {
    add(read(request.atMost(1)));
  }

  /** Adds the events from the start of a request to the end of the log. */
  void addAll(Read request) {
    long next = request.from();
    do {
      Page page = read(request.from(next).atMost(PAGE_EVENTS));
      add(page);
      if (page.end()) {
        return;
      }
      next = page.next();
    } while (readEvents < MAX_EXACT_EVENTS && readBytes < MAX_EXACT_BYTES);
    long last = lastPosition(request, Long.MAX_VALUE);
    long width = Math.max(SAMPLE_EVENTS, Math.ceilDiv(last + 1 - next, SECTIONS));
    while (next <= last) {
      next = addSection(request.from(next), width);
    }
  }

  private void add(Page page) {
    events += page.events().size();
    if (!page.events().isEmpty()) {
      oldestUs = Math.min(oldestUs, WorkerClock.micros(page.events().getFirst().created()));
    }
  }

  /** Adds the section that begins at the next event, and returns the position that follows it. */
  private long addSection(Read request, long width) {
    Page page = read(request.atMost(SAMPLE_EVENTS));
    add(page);
    if (page.end()) {
      return Long.MAX_VALUE;
    }
    List<RecordedEvent> sample = page.events();
    long first = sample.getFirst().position();
    long sampled = sample.getLast().position();
    long end = Math.max(first + width, page.next());
    // A burst of events can end long before its section does.
    long rest = lastPosition(request, end - 1) - sampled;
    if (rest > 0) {
      double density = sample.size() == 1 ? 1 : (sample.size() - 1.0) / (sampled - first);
      events += Math.round(rest * density);
      isEstimated = true;
    }
    return end;
  }

  private long lastPosition(Read request, long max) {
    List<RecordedEvent> found = read(request.backwards().from(max).atMost(1)).events();
    return found.isEmpty() ? Page.NONE : found.getFirst().position();
  }

  /** Returns the first page that has an event or reaches the end. */
  private Page read(Read request) {
    Page page = log.read(request);
    while (page.events().isEmpty() && !page.end()) {
      page = log.read(request.from(page.next()));
    }
    readEvents += page.events().size();
    readBytes += page.events().stream().mapToLong(each -> each.event().data().length).sum();
    return page;
  }
}
