package dev.trimaran.events.toolkit.faults;

import dev.trimaran.events.toolkit.faults.Journal.Entry;
import dev.trimaran.events.toolkit.faults.Journal.Kind;
import dev.trimaran.events.toolkit.faults.Posted.Style;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares what the instances observed with the final contents of the database. */
final class Checker {

  enum Violation {
    LOST,
    DUPLICATED,
    PARTIAL_APPEND,
    REVISION_GAP,
    MISSED_CONFLICT,
    WRITTEN_DESPITE_FAILURE,
    PARTIAL_TRANSACTION,
    SUBSCRIBER_DIVERGED,
    NOT_HANDLED,
    HANDLED_OUT_OF_ORDER,
    HANDLED_TWICE,
    WRONG_IDEMPOTENCY_KEY
  }

  record Stored(long position, String stream, long revision, Posted event) {}

  private final List<Stored> log;
  private final List<Entry> journal;
  private final Map<Violation, String> found = new EnumMap<>(Violation.class);

  private Checker(List<Stored> log, List<Entry> journal) {
    this.log = log;
    this.journal = journal;
  }

  /**
   * Returns the first example of each violation.
   *
   * @param rows the appends whose transactions have left a row in the application's table
   */
  static Map<Violation, String> check(List<Stored> log, Set<String> rows, List<Entry> journal) {
    var checker = new Checker(log, journal);
    checker.checkAppends();
    checker.checkConflicts();
    checker.checkTransactions(rows);
    checker.checkSubscribers();
    checker.checkHandler();
    return checker.found;
  }

  private void require(boolean condition, Violation violation, Object example) {
    if (!condition) {
      found.putIfAbsent(violation, example.toString());
    }
  }

  private List<Entry> entries(Kind... kinds) {
    return journal.stream().filter(entry -> List.of(kinds).contains(entry.kind())).toList();
  }

  private void checkAppends() {
    Map<String, Stored> lastParts = new HashMap<>();
    for (Stored stored : log) {
      Stored previous = lastParts.put(stored.event().append(), stored);
      if (stored.event().part() == 0) {
        require(previous == null, Violation.DUPLICATED, stored);
      } else {
        boolean follows =
            previous != null
                && previous.position() + 1 == stored.position()
                && previous.event().part() + 1 == stored.event().part();
        require(follows, Violation.PARTIAL_APPEND, stored);
      }
    }
    for (Stored last : lastParts.values()) {
      require(last.event().part() + 1 == last.event().parts(), Violation.PARTIAL_APPEND, last);
    }
    for (Entry entry : entries(Kind.ACKNOWLEDGED)) {
      Stored last = lastParts.get(entry.detail());
      require(last != null && last.position() == entry.position(), Violation.LOST, entry);
    }
    for (Entry entry : entries(Kind.REJECTED, Kind.ROLLED_BACK)) {
      require(!lastParts.containsKey(entry.detail()), Violation.WRITTEN_DESPITE_FAILURE, entry);
    }
  }

  private void checkConflicts() {
    Map<String, Long> lengths = new HashMap<>();
    Map<Style, Long> latest = new EnumMap<>(Style.class);
    for (Stored stored : log) {
      long length = lengths.merge(stored.stream(), 1L, Long::sum);
      require(stored.revision() + 1 == length, Violation.REVISION_GAP, stored);
      Posted event = stored.event();
      Style style = event.style();
      if (event.part() == 0 && (style == Style.EXPECTED_REVISION || style == Style.TAG_CONDITION)) {
        require(
            event.after() == latest.getOrDefault(style, -1L), Violation.MISSED_CONFLICT, stored);
      }
      latest.put(style, stored.position());
    }
  }

  private void checkTransactions(Set<String> rows) {
    Set<String> withoutEvents = new HashSet<>(rows);
    for (Stored stored : log) {
      if (stored.event().style() == Style.COMMITTED_TRANSACTION) {
        require(rows.contains(stored.event().append()), Violation.PARTIAL_TRANSACTION, stored);
        withoutEvents.remove(stored.event().append());
      }
    }
    require(withoutEvents.isEmpty(), Violation.PARTIAL_TRANSACTION, withoutEvents);
  }

  /** Each subscriber, including those that were killed, must have received a prefix of the log. */
  private void checkSubscribers() {
    Map<Integer, Integer> counts = new HashMap<>();
    for (Entry entry : entries(Kind.RECEIVED)) {
      int index = counts.merge(entry.instance(), 1, Integer::sum) - 1;
      boolean isNext =
          index < log.size()
              && log.get(index).position() == entry.position()
              && log.get(index).event().append().equals(entry.detail());
      require(isNext, Violation.SUBSCRIBER_DIVERGED, entry);
    }
  }

  /** An event may be repeated, but it must not be handled before its predecessor in the stream. */
  private void checkHandler() {
    Map<Long, Stored> byPosition = new HashMap<>();
    log.forEach(stored -> byPosition.put(stored.position(), stored));
    Map<String, Long> nextRevisions = new HashMap<>();
    Map<Long, String> keys = new HashMap<>();
    Set<String> usedKeys = new HashSet<>();
    for (Entry entry : entries(Kind.HANDLED)) {
      Stored stored = byPosition.get(entry.position());
      require(stored != null, Violation.LOST, entry);
      if (stored != null) {
        long next = nextRevisions.getOrDefault(stored.stream(), 0L);
        require(stored.revision() <= next, Violation.HANDLED_OUT_OF_ORDER, entry);
        nextRevisions.put(stored.stream(), Math.max(next, stored.revision() + 1));
      }
      String key = keys.putIfAbsent(entry.position(), entry.detail());
      require(key == null, Violation.HANDLED_TWICE, entry);
      boolean isRightKey = key == null ? usedKeys.add(entry.detail()) : key.equals(entry.detail());
      require(isRightKey, Violation.WRONG_IDEMPOTENCY_KEY, entry);
    }
    log.forEach(
        stored -> require(keys.containsKey(stored.position()), Violation.NOT_HANDLED, stored));
  }
}
