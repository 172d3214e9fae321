package dev.trimaran.events.toolkit.memory;

import dev.trimaran.base.Checks;
import dev.trimaran.base.reflect.TypeCaches;
import dev.trimaran.events.toolkit.limits.ErasureNotices;
import dev.trimaran.events.toolkit.limits.RequestLimits;
import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.Direction;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.serialization.Subject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory {@link EventLog} for tests. It detects a duplicate append no matter how long ago the
 * original append was made.
 */
public final class MemoryEventLog implements EventLog {

  private static final long MAX_WAIT_SECONDS = 3600;

  private final InstantSource clock;
  private final Lock lock = new ReentrantLock();
  private final Condition appended = lock.newCondition();
  private final List<RecordedEvent> all = new ArrayList<>();
  private final Map<String, MemoryStream> streams = new HashMap<>();

  /** The positions of the events that reads omit. Conditions and retries still see these events. */
  private final BitSet scavenged = new BitSet();

  public MemoryEventLog() {
    this(InstantSource.system());
  }

  /** Creates an empty log that timestamps events with the given clock. */
  public MemoryEventLog(InstantSource clock) {
    this.clock = clock;
  }

  // ---- writing

  @Override
  public AppendResult append(Append append) {
    lock.lock();
    try {
      RequestLimits.check(append);
      AppendResult before = findDuplicateResult(append.writes());
      if (before != null) {
        return before;
      }
      List<AppendResult.Violation> violations = new ArrayList<>();
      for (int i = 0; i < append.writes().size(); i++) {
        StreamAppend write = append.writes().get(i);
        MemoryStream stream = stream(write.stream());
        if (stream.containsAny(write) || !stream.matches(write.expected())) {
          violations.add(
              new AppendResult.Violation(i, write.stream(), write.expected(), stream.last()));
        }
      }
      if (!violations.isEmpty()) {
        return new AppendResult.Refused(violations);
      }
      long conflictingPosition = conflictingPosition(append.condition());
      return conflictingPosition < 0
          ? record(append.writes())
          : new AppendResult.ConditionFailed(conflictingPosition);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the original result if all events of the append have already been written, or null
   * otherwise.
   */
  private @Nullable AppendResult findDuplicateResult(List<StreamAppend> writes) {
    List<Long> revisions = new ArrayList<>();
    Map<String, Integer> earlier = new HashMap<>();
    long position = -1;
    for (StreamAppend write : writes) {
      MemoryStream stream = stream(write.stream());
      if (write.events().isEmpty()) {
        revisions.add(stream.revision());
        continue;
      }
      int before = earlier.getOrDefault(write.stream(), 0);
      earlier.put(write.stream(), before + write.events().size());
      RecordedEvent last = stream.findDuplicate(write, before);
      if (last == null) {
        return null;
      }
      revisions.add(last.revision());
      position = Math.max(position, last.position());
    }
    return position < 0 ? null : new AppendResult.Written(revisions, position, true);
  }

  /** Returns the position of an event that violates the condition, or -1 if there is none. */
  private long conflictingPosition(@Nullable AppendCondition condition) {
    if (condition != null) {
      for (int i = all.size() - 1; i > condition.after(); i--) {
        if (!isSystem(all.get(i)) && condition.none().matches(all.get(i).event())) {
          return i;
        }
      }
    }
    return -1;
  }

  private void checkSubject(ProposedEvent event) {
    String subject = SubjectMetadata.subjectOfNew(event.metadata());
    long source = subject == null ? -1 : SubjectMetadata.derivedFrom(event.metadata());
    RequestLimits.check(
        source < 0
            || (source < all.size() && Objects.equals(subject, Subject.of(all.get((int) source)))),
        "the event is derived from data that has been erased");
  }

  @Override
  public boolean forget(String subject) {
    SubjectMetadata.checkName(subject);
    lock.lock();
    try {
      List<RecordedEvent> found =
          all.stream()
              .filter(event -> !event.stream().startsWith("$") && subject.equals(Subject.of(event)))
              .toList();
      found.forEach(event -> erase(event, subject));
      ErasureNotices.append(this, subject);
      return !found.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean eraseAs(String subject, List<Long> positions) {
    SubjectMetadata.checkName(subject);
    lock.lock();
    try {
      positions.forEach(position -> erase(all.get(position.intValue()), subject));
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void erase(RecordedEvent event, String subject) {
    RecordedEvent erased = SubjectMetadata.erased(event, subject);
    all.set((int) event.position(), erased);
    stream(event.stream()).replace(erased);
  }

  private AppendResult record(List<StreamAppend> writes) {
    writes.forEach(write -> write.events().forEach(this::checkSubject));
    List<Long> revisions = new ArrayList<>();
    for (StreamAppend write : writes) {
      for (ProposedEvent event : write.events()) {
        MemoryStream stream = streams.computeIfAbsent(write.stream(), _ -> new MemoryStream());
        var recorded =
            new RecordedEvent(
                all.size(), write.stream(), stream.revision() + 1, clock.instant(), event);
        stream.add(recorded);
        all.add(recorded);
        applyMetadata(recorded);
      }
      revisions.add(stream(write.stream()).revision());
    }
    appended.signalAll();
    return new AppendResult.Written(revisions, all.size() - 1L, false);
  }

  private void applyMetadata(RecordedEvent event) {
    if (event.stream().startsWith(StreamMetadata.PREFIX)) {
      stream(event.stream()).limit(1);
      streams
          .computeIfAbsent(StreamMetadata.describedStream(event.stream()), _ -> new MemoryStream())
          .limit(StreamMetadata.maxCount(event.event().data()));
    }
  }

  @Override
  public AppendResult delete(String name, ExpectedRevision expected) {
    lock.lock();
    try {
      RequestLimits.checkStreamName(name);
      MemoryStream stream = stream(name);
      if (!stream.matches(expected)) {
        return new AppendResult.Refused(
            List.of(new AppendResult.Violation(0, name, expected, stream.last())));
      }
      hide(name, MemoryStream::delete);
      return new AppendResult.Written(List.of(stream.revision()), all.size() - 1L, false);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void truncate(String name, long before) {
    lock.lock();
    try {
      Checks.argument(before >= 0, "the revision to truncate before must not be negative");
      RequestLimits.checkStreamName(name);
      hide(name, stream -> stream.truncate(before));
    } finally {
      lock.unlock();
    }
  }

  /** Deletes or truncates a stream, and records that in its metadata, as the other logs do. */
  private void hide(String name, Consumer<MemoryStream> change) {
    MemoryStream stream = stream(name);
    int truncated = stream.truncatedBefore();
    int deleted = stream.deletedBefore();
    change.accept(stream);
    if (name.startsWith("$")
        || (truncated == stream.truncatedBefore() && deleted == stream.deletedBefore())) {
      return;
    }
    String metadata = StreamMetadata.PREFIX + name;
    List<RecordedEvent> documents = stream(metadata).events();
    byte[] previous = documents.isEmpty() ? new byte[0] : documents.getLast().event().data();
    var event =
        StreamMetadata.truncation(previous, stream.truncatedBefore(), stream.deletedBefore());
    record(List.of(new StreamAppend(metadata, ExpectedRevision.ANY, List.of(event))));
  }

  /**
   * Removes the events that are deleted, truncated or beyond their stream's maximum count, so that
   * queries no longer return them.
   */
  public void scavenge() {
    lock.lock();
    try {
      for (MemoryStream stream : streams.values()) {
        for (RecordedEvent emptied : stream.scavenge()) {
          all.set((int) emptied.position(), emptied);
          scavenged.set((int) emptied.position());
        }
      }
    } finally {
      lock.unlock();
    }
  }

  private MemoryStream stream(String name) {
    return streams.getOrDefault(name, new MemoryStream());
  }

  // ---- reading

  @Override
  public Page read(Read read) {
    lock.lock();
    try {
      return switch (read.selection()) {
        case Selection.Stream(String name) -> {
          MemoryStream stream = stream(name);
          yield page(
              stream.events(), stream.firstVisibleRevision(), stream.last(), _ -> true, read);
        }
        case Selection.Matching(var query) -> {
          RequestLimits.check(query);
          yield page(all, 0, all.size() - 1L, e -> isReadable(e) && query.matches(e.event()), read);
        }
      };
    } finally {
      lock.unlock();
    }
  }

  private boolean isReadable(RecordedEvent event) {
    return !isSystem(event) && !scavenged.get((int) event.position());
  }

  private static boolean isSystem(RecordedEvent event) {
    return event.stream().startsWith("$") || event.type().startsWith("$");
  }

  private static Page page(
      List<RecordedEvent> events,
      int first,
      long last,
      Predicate<RecordedEvent> filter,
      Read read) {
    boolean forwards = read.direction() == Direction.FORWARDS;
    long end = events.size() - 1L;
    long next = forwards ? read.from() : Math.min(read.from(), end);
    if (forwards && next <= end) {
      next = Math.max(next, first);
    }
    List<RecordedEvent> found = new ArrayList<>();
    while (next >= first && next <= end && found.size() < read.maxEvents()) {
      RecordedEvent event = events.get((int) next);
      if (filter.test(event)) {
        found.add(event);
      }
      next += forwards ? 1 : -1;
    }
    boolean atEnd = forwards ? next > end : next < first;
    return new Page(found, atEnd && !forwards ? -1 : next, atEnd, last);
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      Checks.argument(!timeout.isNegative(), "the timeout must not be negative");
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while waiting for events");
      }
      long start = System.nanoTime();
      while (all.size() - 1L <= position) {
        Duration remaining = timeout.minusNanos(System.nanoTime() - start);
        if (!remaining.isPositive()) {
          return false;
        }
        appended.await(
            Math.min(remaining.toSeconds(), MAX_WAIT_SECONDS) * 1000 + remaining.toMillisPart() + 1,
            TimeUnit.MILLISECONDS);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean isDurable() {
    return false;
  }

  @Override
  public void close() {
    TypeCaches.clear();
  }
}
