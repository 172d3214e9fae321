package dev.trimaran.events.toolkit.faults;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.faults.Journal.Kind;
import dev.trimaran.events.toolkit.faults.Posted.Style;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import javax.sql.DataSource;

/** Makes random appends, and records every definite outcome in the journal. */
record Writer(
    int instance, PostgresEventLog log, DataSource pool, Journal journal, SplittableRandom random) {

  private static final int STREAMS = 8;

  void write() {
    String name = Long.toHexString(random.nextLong());
    Style style = Style.values()[random.nextInt(Style.values().length)];
    try {
      switch (style) {
        case UNCONDITIONAL -> append(name, toTwoStreams(name, style));
        case EXPECTED_REVISION, TAG_CONDITION -> append(name, conditional(name, style));
        case COMMITTED_TRANSACTION, ROLLED_BACK_TRANSACTION -> appendInTransaction(name, style);
      }
    } catch (EventLogException e) {
      requireTransient(e);
    } catch (SQLException unknownOutcome) {
      // The checker requires that the transaction has left both its row and its events, or neither.
    }
  }

  private static void requireTransient(EventLogException e) {
    if (e.kind() == EventLogException.Kind.INVALID || e.kind() == EventLogException.Kind.DENIED) {
      throw e;
    }
  }

  /** Retries with the same event IDs while the outcome is unknown. */
  private void append(String name, Append append) {
    for (boolean isRetry = false; ; isRetry = true) {
      try {
        if (log.append(append) instanceof AppendResult.Written written) {
          journal.add(instance, Kind.ACKNOWLEDGED, written.position(), name);
          return;
        }
        break;
      } catch (EventLogException e) {
        requireTransient(e);
        if (e.kind() == EventLogException.Kind.UNAVAILABLE && !isRetry) {
          break;
        }
      }
    }
    journal.add(instance, Kind.REJECTED, -1, name);
  }

  private void appendInTransaction(String name, Style style) throws SQLException {
    try (Connection connection = pool.getConnection();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO orders VALUES (?)")) {
      connection.setAutoCommit(false);
      insert.setString(1, name);
      insert.execute();
      var written =
          (AppendResult.Written) log.inTransaction(connection).append(toTwoStreams(name, style));
      if (style == Style.COMMITTED_TRANSACTION) {
        connection.commit();
        journal.add(instance, Kind.ACKNOWLEDGED, written.position(), name);
      } else {
        journal.add(instance, Kind.ROLLED_BACK, -1, name);
        connection.rollback();
      }
    }
  }

  /** Appends in a transaction that only the server can end. */
  void holdLock() throws SQLException {
    while (true) {
      String name = Long.toHexString(random.nextLong());
      journal.add(instance, Kind.ROLLED_BACK, -1, name);
      Connection connection = pool.getConnection();
      connection.setAutoCommit(false);
      try {
        log.inTransaction(connection).append(toTwoStreams(name, Style.ROLLED_BACK_TRANSACTION));
        return;
      } catch (EventLogException e) {
        requireTransient(e); // An earlier fault has broken the pooled connection.
      }
    }
  }

  private Append toTwoStreams(String name, Style style) {
    List<ProposedEvent> events = events(name, style, 2, -1);
    return new Append(
        List.of(
            toRandomStream("debits", events.subList(0, 1)),
            toRandomStream("credits", events.subList(1, 2))),
        null);
  }

  private StreamAppend toRandomStream(String category, List<ProposedEvent> events) {
    return new StreamAppend(category + "-" + random.nextInt(STREAMS), ExpectedRevision.ANY, events);
  }

  private Append conditional(String name, Style style) {
    var query = new EventQuery(List.of(new EventQuery.Item(List.of(), List.of(style.name()))));
    List<RecordedEvent> last = log.read(Read.matching(query).backwards().atMost(1)).events();
    long after = last.isEmpty() ? -1 : last.getFirst().position();
    List<ProposedEvent> events = events(name, style, random.nextInt(1, 3), after);
    if (style == Style.TAG_CONDITION) {
      return new Append(
          List.of(toRandomStream("seats", events)), new AppendCondition(query, after));
    }
    ExpectedRevision expected =
        last.isEmpty()
            ? ExpectedRevision.NO_STREAM
            : ExpectedRevision.exactly(last.getFirst().revision());
    return Append.to("shared", expected, events);
  }

  private List<ProposedEvent> events(String name, Style style, int parts, long after) {
    List<String> tags = List.of(style.name(), style.marker());
    List<ProposedEvent> events = new ArrayList<>();
    for (int part = 0; part < parts; part++) {
      var id = new UUID(random.nextLong(), random.nextLong());
      var posted = new Posted(name, style, part, parts, after);
      ProposedEvent json = Application.EVENTS.write(id, posted, EventContext.NONE);
      events.add(
          new ProposedEvent(
              id, json.type(), json.contentType(), json.data(), json.metadata(), tags));
    }
    return events;
  }
}
