package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** One call of {@code append_events}, whose comment in appends.sql explains the arrays. */
final class AppendCall {

  private static final long NOT_VIOLATED = -2;
  private static final String ARRAYS = ",?,?,?,?,?,?,?,?,?,?::uuid[],?,?,?,?,?";

  /**
   * The call's time in the server, which omits the commit. Nearly all of it is the wait for the
   * lock.
   */
  private static final String SECONDS =
      ", date_part('epoch', clock_timestamp() - statement_timestamp()) AS seconds";

  private final List<Append> appends;
  private final List<StreamAppend> writes = new ArrayList<>();
  private final List<ProposedEvent> events = new ArrayList<>();
  private final int[] offsets;
  private final long beganNanos = System.nanoTime();
  private long serverNanos = -1;

  AppendCall(List<Append> appends) {
    this.appends = appends;
    appends.forEach(append -> writes.addAll(append.writes()));
    offsets = new int[writes.size()];
    int index = 0;
    for (Append append : appends) {
      Map<String, Integer> counts = new HashMap<>();
      for (StreamAppend write : append.writes()) {
        int count = write.events().size();
        offsets[index++] = counts.merge(write.stream(), count, Integer::sum) - count;
        events.addAll(write.events());
      }
    }
  }

  /**
   * Sends the appends. In auto-commit mode, the commit travels with them, so the server does not
   * hold the row lock while it waits for this process.
   *
   * @param setIsolation whether to enclose the call in a READ COMMITTED transaction
   */
  List<AppendResult> execute(
      Connection connection,
      Schema schema,
      HighWaterMark mark,
      Duration lockTimeout,
      boolean setIsolation)
      throws SQLException {
    boolean independent = isIndependent();
    boolean single = independent && writes.size() == 1 && events.size() == 1;
    String common = firstArguments(lockTimeout);
    String call = "SELECT " + schema.quoted();
    if (single) {
      call += ".append_guarded" + common + "?,?,?,?,?,?,?,?,?,?)" + SECONDS;
    } else {
      call +=
          ".append_events"
              + common
              + independent
              + ARRAYS
              + ")"
              + SECONDS
              + " WHERE "
              + mark.appendGuard();
    }
    String sql = setIsolation ? "BEGIN ISOLATION LEVEL READ COMMITTED;" + call + ";COMMIT" : call;
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      if (single) {
        bindSingle(statement);
      } else {
        bindArrays(statement);
      }
      mark.bind(statement, single ? 9 : 16);
      if (!statement.execute()) {
        statement.getMoreResults();
      }
      try (ResultSet row = statement.getResultSet()) {
        Array result = row.next() ? row.getArray(1) : null;
        if (result == null) {
          throw mark.explain(connection);
        }
        readTime(row);
        return results(result);
      }
    }
  }

  /** Sends one append as one statement of the application's transaction. */
  AppendResult executeIn(TransactionLog log) throws SQLException {
    String sql =
        "SELECT *"
            + SECONDS
            + " FROM "
            + log.schema().quoted()
            + ".append_in_transaction"
            + firstArguments(log.lockTimeout())
            + isIndependent()
            + ARRAYS
            + ",?,?,?)";
    try (PreparedStatement statement = log.connection().prepareStatement(sql)) {
      bindArrays(statement);
      log.mark().bind(statement, 16);
      statement.setLong(18, log.idleTimeout().toMillis());
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        readTime(row);
        String state = row.getString("error_state");
        if (state != null) {
          throw new SQLException(row.getString("error_message"), state);
        }
        Array result = row.getArray("result");
        if (result == null) {
          throw log.mark().explain(log.connection());
        }
        String transaction = row.getString("transaction_id");
        if (transaction != null) {
          log.transactions().recordLock(transaction, log.connection());
        }
        return results(result).getFirst();
      }
    }
  }

  private void readTime(ResultSet row) throws SQLException {
    serverNanos = Math.max(0, (long) (row.getDouble("seconds") * 1e9));
  }

  /** Returns how long the call has waited for the lock. If it has failed, all its time counts. */
  long lockWaitNanos() {
    return serverNanos < 0 ? System.nanoTime() - beganNanos : serverNanos;
  }

  private static String firstArguments(Duration lockTimeout) {
    return "(" + Schema.FORMAT + ",'" + lockTimeout.toMillis() + "',";
  }

  private void bindArrays(PreparedStatement statement) throws SQLException {
    bindAppends(statement);
    bindWrites(statement);
    bindEvents(statement);
  }

  private List<AppendResult> results(Array result) throws SQLException {
    Long[] numbers = (Long[]) result.getArray();
    return numbers.length == 1
        ? allWritten(numbers[0])
        : results(Arrays.asList(numbers).iterator());
  }

  /**
   * Returns whether the appends are the usual kind: events for distinct streams at exact revisions.
   * They may also check the revisions of other streams, as the steps of process managers do.
   */
  private boolean isIndependent() {
    Set<String> streams = new HashSet<>();
    Set<String> checked = new HashSet<>();
    for (StreamAppend write : writes) {
      if (expected(write) < -1 || write.stream().startsWith(StreamMetadata.PREFIX)) {
        return false;
      } else if (write.events().isEmpty()) {
        checked.add(write.stream());
      } else if (!streams.add(write.stream())) {
        return false;
      }
    }
    return Collections.disjoint(streams, checked)
        && appends.stream().allMatch(append -> append.condition() == null && hasEvents(append));
  }

  private static boolean hasEvents(Append append) {
    return append.writes().stream().anyMatch(write -> !write.events().isEmpty());
  }

  private static long expected(StreamAppend write) {
    return switch (write.expected()) {
      case ExpectedRevision.Exactly(long revision) -> revision;
      case ExpectedRevision.NoStream _ -> -1;
      case ExpectedRevision.Any _ -> -2;
      case ExpectedRevision.StreamExists _ -> -3;
    };
  }

  private void bindSingle(PreparedStatement statement) throws SQLException {
    ProposedEvent event = events.getFirst();
    statement.setString(1, writes.getFirst().stream());
    statement.setLong(2, expected(writes.getFirst()));
    statement.setObject(3, event.id());
    statement.setBoolean(4, event.contentType() == ContentType.JSON);
    statement.setString(5, event.type());
    statement.setObject(6, event.tags().toArray(String[]::new));
    statement.setBytes(7, event.data());
    statement.setBytes(8, event.metadata());
  }

  private void bindAppends(PreparedStatement statement) throws SQLException {
    int count = appends.size();
    int[] first = new int[count + 1];
    String[] queries = new String[count];
    long[] after = new long[count];
    first[0] = 1;
    for (int i = 0; i < count; i++) {
      AppendCondition condition = appends.get(i).condition();
      first[i + 1] = first[i] + appends.get(i).writes().size();
      queries[i] = condition == null ? "" : Pages.json(condition.none());
      after[i] = condition == null ? Long.MAX_VALUE : condition.after();
    }
    statement.setObject(1, first);
    statement.setObject(2, queries);
    statement.setObject(3, after);
    statement.setObject(4, flushes());
  }

  /** Independent appends share an INSERT. An append that may depend on them starts a new one. */
  private boolean[] flushes() {
    boolean[] flush = new boolean[appends.size()];
    Set<String> pending = new HashSet<>();
    for (int i = 0; i + 1 < flush.length; i++) {
      appends.get(i).writes().forEach(write -> pending.add(affectedStream(write)));
      Append next = appends.get(i + 1);
      flush[i] = next.condition() != null;
      for (StreamAppend write : next.writes()) {
        flush[i] |= pending.contains(affectedStream(write));
      }
      if (flush[i]) {
        pending.clear();
      }
    }
    flush[flush.length - 1] = true;
    return flush;
  }

  private static String affectedStream(StreamAppend write) {
    String name = write.stream();
    return name.startsWith(StreamMetadata.PREFIX) ? StreamMetadata.describedStream(name) : name;
  }

  private void bindWrites(PreparedStatement statement) throws SQLException {
    int count = writes.size();
    int[] first = new int[count + 1];
    String[] streams = new String[count];
    long[] expected = new long[count];
    int[] writeOfEvent = new int[events.size()];
    first[0] = 1;
    for (int i = 0; i < count; i++) {
      StreamAppend write = writes.get(i);
      first[i + 1] = first[i] + write.events().size();
      Arrays.fill(writeOfEvent, first[i] - 1, first[i + 1] - 1, i + 1);
      streams[i] = write.stream();
      expected[i] = expected(write);
    }
    statement.setObject(5, first);
    statement.setObject(6, streams);
    statement.setObject(7, expected);
    statement.setObject(8, offsets);
    statement.setObject(9, writeOfEvent);
  }

  private void bindEvents(PreparedStatement statement) throws SQLException {
    int count = events.size();
    String[] ids = new String[count];
    boolean[] json = new boolean[count];
    String[] types = new String[count];
    String[] tags = new String[count];
    byte[][] data = new byte[count][];
    byte[][] metadata = new byte[count][];
    boolean tagged = false;
    for (int i = 0; i < count; i++) {
      ProposedEvent event = events.get(i);
      ids[i] = event.id().toString();
      json[i] = event.contentType() == ContentType.JSON;
      types[i] = event.type();
      data[i] = event.data();
      metadata[i] = event.metadata();
      if (!event.tags().isEmpty()) {
        tags[i] = arrayLiteral(event.tags());
        tagged = true;
      }
    }
    statement.setObject(10, ids);
    statement.setObject(11, json);
    statement.setObject(12, types);
    statement.setObject(13, tagged ? tags : new String[0]);
    statement.setObject(14, data);
    statement.setObject(15, metadata);
  }

  /** PostgreSQL has no ragged arrays, so the tags of each event travel as one value. */
  private static String arrayLiteral(List<String> values) {
    var literal = new StringJoiner("\",\"", "{\"", "\"}");
    values.forEach(value -> literal.add(value.replace("\\", "\\\\").replace("\"", "\\\"")));
    return literal.toString();
  }

  private List<AppendResult> allWritten(long lastPosition) {
    List<AppendResult> results = new ArrayList<>(appends.size());
    long position = lastPosition - events.size();
    for (Append append : appends) {
      List<Long> revisions = new ArrayList<>();
      for (StreamAppend write : append.writes()) {
        revisions.add(expected(write) + write.events().size());
        position += write.events().size();
      }
      results.add(new AppendResult.Written(revisions, position, false));
    }
    return results;
  }

  private List<AppendResult> results(Iterator<Long> numbers) {
    List<AppendResult> results = new ArrayList<>(appends.size());
    int index = 0;
    for (Append append : appends) {
      List<Long> written = new ArrayList<>();
      List<Long> repeated = new ArrayList<>();
      List<AppendResult.Violation> violations = new ArrayList<>();
      for (StreamAppend write : append.writes()) {
        long previous = numbers.next();
        long actual = numbers.next();
        long duplicate = numbers.next();
        if (actual != NOT_VIOLATED) {
          violations.add(
              new AppendResult.Violation(written.size(), write.stream(), write.expected(), actual));
        }
        written.add(previous + offsets[index++] + write.events().size());
        repeated.add(write.events().isEmpty() ? previous : duplicate);
      }
      int outcome = numbers.next().intValue();
      long position = numbers.next();
      results.add(
          switch (outcome) {
            case 0 ->
                new AppendResult.Written(
                    written,
                    position < PostgresEventLog.FIRST_POSITION ? Page.NONE : position,
                    false);
            case 1 -> new AppendResult.Written(repeated, position, true);
            case 2 -> new AppendResult.Refused(violations);
            case 3 -> new AppendResult.ConditionFailed(position);
            default -> throw new IllegalStateException("unknown outcome of an append: " + outcome);
          });
    }
    return results;
  }
}
