package dev.trimaran.events.testkit.contract;

import static dev.trimaran.events.testkit.contract.Samples.event;
import static dev.trimaran.events.testkit.contract.Samples.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** Generates colliding requests, and compares a PostgreSQL log's results with the memory log's. */
final class LogModel {

  private static final List<String> TYPES = List.of("A", "B'", "NULL", "$system");
  private static final List<String> TAGS = List.of("a", "{\"b\\\", %}", "NULL", " ");
  private static final int STREAMS = 25;

  private final Random random;
  private final EventLog model = new MemoryEventLog();
  private final List<Append> sent = new ArrayList<>();
  private final Deque<AppendResult> expected = new ArrayDeque<>();

  LogModel(long seed) {
    random = new Random(seed);
    model.append(
        Append.to(
            "$reserved",
            ExpectedRevision.ANY,
            Samples.events((int) PostgresEventLog.FIRST_POSITION)));
  }

  List<Append> appends(int count) {
    long known = Samples.lastPosition(model);
    for (int i = 0; i < count; i++) {
      sent.add(i == 0 ? Samples.all(Samples.any(stream(), event("A"))) : append(known));
      expected.add(model.append(sent.getLast()));
    }
    return List.copyOf(sent.subList(sent.size() - count, sent.size()));
  }

  /** Returns one append for each of several streams, at the stream's exact revision. */
  List<Append> independentAppends() {
    List<Append> appends = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      String stream = "stream-" + i;
      long last = model.read(Read.stream(stream)).last();
      List<ProposedEvent> events = new ArrayList<>(write(stream).events());
      events.add(event("A"));
      appends.add(
          Append.to(
              stream,
              last < 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last),
              events));
      expected.add(model.append(appends.getLast()));
    }
    sent.addAll(appends);
    return appends;
  }

  /**
   * A condition cannot have read beyond {@code known}, because the later events are not committed
   * yet.
   */
  private Append append(long known) {
    return switch (random.nextInt(10)) {
      case 0 -> pick(sent);
      case 1 -> Samples.all(pick(pick(sent).writes()), write(stream()));
      case 2 -> Append.limit(stream(), 1 + random.nextInt(3));
      case 3, 4 -> Samples.unless(query(), known - random.nextInt(4), write(stream()));
      case 5 -> {
        String twice = stream();
        yield Samples.all(write(twice), write(stream()), write(twice));
      }
      default -> Samples.all(write(stream()));
    };
  }

  private StreamAppend write(String stream) {
    var current = ExpectedRevision.exactly(Math.max(0, model.read(Read.stream(stream)).last()));
    List<ProposedEvent> events = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      events.add(event(pick(TYPES), some(TAGS).toArray(String[]::new)));
    }
    var any = ExpectedRevision.ANY;
    return new StreamAppend(
        stream,
        pick(
            List.of(
                any,
                any,
                current,
                current,
                ExpectedRevision.NO_STREAM,
                ExpectedRevision.STREAM_EXISTS)),
        events);
  }

  /** Checks the result of the next append. A failed condition may name any matching event. */
  void check(Append append, AppendResult actual) {
    AppendResult result = expected.remove();
    if (result instanceof AppendResult.ConditionFailed) {
      assertThat(actual).as("%s", append).hasSameClassAs(result);
    } else {
      assertThat(actual).as("%s", append).isEqualTo(result);
    }
  }

  void checkReads(EventLog log) {
    for (int i = 0; i < 16; i++) {
      Read read = random.nextBoolean() ? Read.stream(stream()) : Read.matching(query());
      read = (random.nextBoolean() ? read : read.backwards()).atMost(1 + random.nextInt(40));
      assertThat(describe(log, read)).as("%s", read).isEqualTo(describe(model, read));
    }
  }

  private static List<String> describe(EventLog log, Read read) {
    return readAll(log, read).stream()
        .map(e -> e.position() + " " + e.revision() + " " + e.id() + e.type() + e.event().tags())
        .toList();
  }

  private EventQuery query() {
    List<EventQuery.Item> items = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      items.add(new EventQuery.Item(some(TYPES), some(TAGS)));
    }
    return new EventQuery(items);
  }

  private String stream() {
    return "stream-" + random.nextInt(STREAMS);
  }

  private List<String> some(List<String> values) {
    return values.stream().filter(_ -> random.nextInt(3) == 0).toList();
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
