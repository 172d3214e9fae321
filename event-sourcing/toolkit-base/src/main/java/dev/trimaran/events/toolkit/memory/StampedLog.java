package dev.trimaran.events.toolkit.memory;

import dev.trimaran.events.toolkit.limits.ErasureNotices;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Replaces the timestamps of a log that cannot take a test's clock; see {@link
 * ManualClock#stamping}.
 */
final class StampedLog implements EventLog {

  private final EventLog log;
  private final InstantSource clock;

  /**
   * The time is recorded by ID before the append, because a reader can see the event before its
   * position is returned.
   */
  private final Map<UUID, Instant> times = new ConcurrentHashMap<>();

  StampedLog(EventLog log, InstantSource clock) {
    this.log = log;
    this.clock = clock;
  }

  @Override
  public AppendResult append(Append append) {
    Instant now = clock.instant();
    List<UUID> ids =
        append.writes().stream()
            .flatMap(write -> write.events().stream())
            .map(ProposedEvent::id)
            .toList();
    ids.forEach(id -> times.putIfAbsent(id, now));
    AppendResult result = log.append(append);
    if (result instanceof AppendResult.Written written && !written.repeated()) {
      ids.forEach(
          id -> times.put(id, now)); // An earlier attempt or an earlier test may have used the ID.
    }
    return result;
  }

  @Override
  public Page read(Read read) {
    Page page = log.read(read);
    return new Page(
        page.events().stream().map(this::stamp).toList(), page.next(), page.end(), page.last());
  }

  private RecordedEvent stamp(RecordedEvent event) {
    return new RecordedEvent(
        event.position(),
        event.stream(),
        event.revision(),
        times.getOrDefault(event.id(), event.created()),
        event.event());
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
  public boolean forget(String subject) {
    boolean hadData = log.forget(subject);
    log.read(Read.stream(ErasureNotices.STREAM).upToDate().backwards().atMost(1))
        .events()
        .forEach(notice -> times.putIfAbsent(notice.id(), clock.instant()));
    return hadData;
  }

  @Override
  public boolean eraseAs(String subject, List<Long> positions) {
    return log.eraseAs(subject, positions);
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return log.awaitBeyond(position, timeout);
  }

  @Override
  public void checkCanAwait(long position) {
    log.checkCanAwait(position);
  }

  @Override
  public void report(ProjectionReport report) {
    log.report(report);
  }

  @Override
  public List<String> endpoints() {
    return log.endpoints();
  }

  @Override
  public String user() {
    return log.user();
  }

  @Override
  public boolean isDurable() {
    return log.isDurable();
  }

  @Override
  public void close() {
    log.close();
  }
}
