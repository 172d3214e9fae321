package dev.trimaran.events.toolkit;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.limits.ErasureNotices;
import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.snapshot.SnapshotStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Erases a data subject. The log erases the events that name the subject. This class also finds the
 * <em>unnamed</em> events, whose subject was declared after they were stored.
 */
final class Erasure {
  private static final int PAGE_EVENTS = 1000;
  private static final int MAX_LISTED_STREAMS = 20;

  /**
   * No event after {@code lastUnnamed} and up to {@code position} is unnamed. The ID of the event
   * at {@code position} shows whether the log has been reset or rolled back since.
   */
  private record Scanned(long lastUnnamed, long position, UUID id) {}

  private final EventSerializer events;
  private volatile @Nullable Scanned scanned;

  Erasure(EventSerializer events) {
    this.events = events;
  }

  boolean forget(EventLog log, String subject) {
    boolean hadNamedData = forgetAndAnnounce(log, subject);
    if (events.subjectTypes().isEmpty()) {
      return hadNamedData;
    }
    var search = new Search(log, subject);
    search.eraseEvents();
    // A command may have saved a snapshot meanwhile.
    search.firstPositions.keySet().forEach(search::eraseSnapshots);
    search.requireNothingRemains();
    return hadNamedData || !search.firstPositions.isEmpty();
  }

  /** The toolkit's logs announce an erasure themselves, but an application's own log may not. */
  private static boolean forgetAndAnnounce(EventLog log, String subject) {
    Read notices = Read.stream(ErasureNotices.STREAM).upToDate();
    long last = log.read(notices.backwards().atMost(1)).last();
    boolean hadData = log.forget(subject);
    if (last == Page.ENDED
        || log.read(notices.from(last + 1)).events().stream()
            .map(ErasureNotices::subjectOf)
            .noneMatch(subject::equals)) {
      ErasureNotices.append(log, subject);
    }
    return hadData;
  }

  private final class Search {
    private final EventLog log;
    private final String subject;
    private final Read read = Reads.ofTypes(events.subjectTypes()).upToDate().atMost(PAGE_EVENTS);

    /** The position of the subject's first unnamed event in each stream. */
    private final Map<String, Long> firstPositions = new HashMap<>();

    private final Set<String> remainingStreams = new TreeSet<>();
    private @Nullable RuntimeException unreadable;
    private long lastUnnamed = -1;

    Search(EventLog log, String subject) {
      this.log = log;
      this.subject = subject;
    }

    void eraseEvents() {
      Scanned known = scanned;
      if (known != null && !isInLog(known)) {
        known = null;
      }
      Page page;
      long next = 0;
      do {
        if (known != null && next > known.lastUnnamed()) {
          next = Math.max(next, known.position());
        }
        page = log.read(read.from(next));
        List<RecordedEvent> found = new ArrayList<>();
        page.events().forEach(event -> examine(event, found));
        // The snapshots come first, because a repeated erasure finds them only by their events.
        found.stream().map(RecordedEvent::stream).distinct().forEach(this::eraseSnapshots);
        erase(found);
        if (!page.events().isEmpty()) {
          RecordedEvent last = page.events().getLast();
          scanned = new Scanned(lastUnnamed, last.position(), last.id());
        }
        next = page.next();
      } while (!page.end());
    }

    private boolean isInLog(Scanned known) {
      return Reads.nonEmpty(log, read.from(known.position()).atMost(1)).events().stream()
          .anyMatch(event -> event.position() == known.position() && event.id().equals(known.id()));
    }

    private void examine(RecordedEvent event, List<RecordedEvent> found) {
      if (event.event().data().length == 0 || SubjectMetadata.hasSubject(event)) {
        return;
      }
      List<String> subjects = new ArrayList<>();
      try {
        for (Object value : events.read(event)) {
          byte[] metadata = events.write(event.id(), value, EventContext.NONE).metadata();
          Optional.ofNullable(SubjectMetadata.subjectOfNew(metadata)).ifPresent(subjects::add);
        }
      } catch (RuntimeException e) {
        lastUnnamed = event.position();
        unreadable = unreadable == null ? e : unreadable;
      }
      if (!subjects.isEmpty()) {
        lastUnnamed = event.position();
      }
      if (subjects.contains(subject)) {
        found.add(event);
        firstPositions.putIfAbsent(event.stream(), event.position());
      }
    }

    /** A snapshot of unnamed events does not name the subject either. */
    void eraseSnapshots(String stream) {
      Page page;
      long next = firstPositions.getOrDefault(stream, 0L);
      do {
        page = log.read(SnapshotStore.readAll(stream).from(next).atMost(PAGE_EVENTS));
        erase(page.events().stream().filter(event -> event.event().data().length > 0).toList());
        next = page.next();
      } while (!page.end());
    }

    private void erase(List<RecordedEvent> found) {
      List<Long> positions = found.stream().map(RecordedEvent::position).toList();
      if (!positions.isEmpty() && !log.eraseAs(subject, positions)) {
        found.forEach(event -> remainingStreams.add(event.stream()));
      }
    }

    void requireNothingRemains() {
      if (!remainingStreams.isEmpty()) {
        throw new IllegalStateException(
            """
            the erasure is incomplete: %s streams have events from before their subject was \
            declared, which this log cannot erase. Remove those events with log.delete(stream, \
            ExpectedRevision.ANY) or log.truncate(stream, revision), run `trimaran stream scavenge` \
            or the log's scavenge(), and repeat the erasure. The streams include %s\
            """
                .formatted(
                    remainingStreams.size(),
                    remainingStreams.stream().limit(MAX_LISTED_STREAMS).toList()),
            unreadable);
      }
      if (unreadable != null) {
        throw new IllegalStateException(
            "the erasure may be incomplete, because the subject of an older event cannot be"
                + " computed. Fix the cause, and repeat the erasure: "
                + unreadable,
            unreadable);
      }
    }
  }
}
