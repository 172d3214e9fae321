package dev.trimaran.benchmarks.projections;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/**
 * An event log for a simulated bank. It generates its events on demand, so that reading costs
 * almost nothing. The first events open a number of accounts, and the remaining events are deposits
 * scattered across those accounts.
 */
final class GeneratedLog implements EventLog {

  private static final byte[] NOTHING = new byte[0];

  private final long events;
  private final int accounts;

  GeneratedLog(long events, int accounts) {
    this.events = events;
    this.accounts = accounts;
  }

  RecordedEvent event(long position) {
    boolean opens = position < accounts;
    long account = opens ? position : position * 2_654_435_761L % accounts;
    String data =
        opens
            ? "{\"account\":" + account + ",\"owner\":\"somebody\"}"
            : "{\"account\":" + account + ",\"amount\":" + position % 1000 + "}";
    var event =
        new ProposedEvent(
            new UUID(position, position),
            opens ? "Opened" : "Deposited",
            ContentType.JSON,
            data.getBytes(UTF_8),
            NOTHING,
            List.of());
    return new RecordedEvent(position, "account-" + account, 0, Instant.EPOCH, event);
  }

  @Override
  public Page read(Read read) {
    long end = Math.min(events, read.from() + read.maxEvents());
    List<RecordedEvent> page = new ArrayList<>();
    for (long position = read.from(); position < end; position++) {
      page.add(event(position));
    }
    return new Page(page, Math.max(end, read.from()), end == events, events - 1);
  }

  @Override
  public AppendResult append(Append append) {
    throw readOnlyError();
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    throw readOnlyError();
  }

  @Override
  public void truncate(String stream, long before) {
    throw readOnlyError();
  }

  private static EventLogException readOnlyError() {
    return new EventLogException(EventLogException.Kind.DENIED, "a generated log is read-only");
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) {
    if (position < events - 1) {
      return true;
    }
    LockSupport.parkNanos(timeout.toNanos());
    return false;
  }

  @Override
  public void close() {}
}
