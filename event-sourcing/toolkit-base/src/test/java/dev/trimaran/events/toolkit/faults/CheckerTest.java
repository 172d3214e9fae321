package dev.trimaran.events.toolkit.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.faults.Checker.Stored;
import dev.trimaran.events.toolkit.faults.Checker.Violation;
import dev.trimaran.events.toolkit.faults.Journal.Entry;
import dev.trimaran.events.toolkit.faults.Journal.Kind;
import dev.trimaran.events.toolkit.faults.Posted.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class CheckerTest {

  private final List<Stored> log = new ArrayList<>();
  private final List<Entry> journal = new ArrayList<>();

  @ParameterizedTest
  @EnumSource
  void reportsOnlyThePlantedViolation(Violation violation) {
    storeAndHandle(0, "first", Style.TAG_CONDITION, 1);
    storeAndHandle(1, "second", Style.UNCONDITIONAL, 1);
    assertThat(Checker.check(log, Set.of(), journal)).isEmpty();

    switch (violation) {
      case LOST -> observe(Kind.ACKNOWLEDGED, 2, "third");
      case DUPLICATED -> storeAndHandle(2, "second", Style.UNCONDITIONAL, 1);
      case PARTIAL_APPEND -> storeAndHandle(2, "third", Style.UNCONDITIONAL, 2);
      case REVISION_GAP -> storeAndHandle(1, "third", Style.UNCONDITIONAL, 1);
      case MISSED_CONFLICT -> storeAndHandle(2, "third", Style.TAG_CONDITION, 1);
      case WRITTEN_DESPITE_FAILURE -> observe(Kind.REJECTED, -1, "first");
      case PARTIAL_TRANSACTION -> storeAndHandle(2, "third", Style.COMMITTED_TRANSACTION, 1);
      case SUBSCRIBER_DIVERGED -> observe(Kind.RECEIVED, 1, "second");
      case NOT_HANDLED -> journal.removeLast();
      case HANDLED_OUT_OF_ORDER -> journal.add(journal.removeFirst());
      case HANDLED_TWICE -> journal.add(journal.getFirst());
      case WRONG_IDEMPOTENCY_KEY -> journal.set(1, new Entry(0, Kind.HANDLED, 1, "key0"));
    }

    assertThat(Checker.check(log, Set.of(), journal)).containsOnlyKeys(violation);
  }

  private void storeAndHandle(long revision, String append, Style style, int parts) {
    observe(Kind.HANDLED, log.size(), "key" + log.size());
    log.add(new Stored(log.size(), "stream", revision, new Posted(append, style, 0, parts, -1)));
  }

  private void observe(Kind kind, long position, String detail) {
    journal.add(new Entry(0, kind, position, detail));
  }
}
