package dev.trimaran.events.core.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the query matches of open and sealed segments with a linear scan. */
@Tag("slow")
final class MatchesPropertyTest {

  private static final int SIZE = 6000;

  static LongStream seeds() {
    return Seeds.range(6);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void queryMatchesAgreeWithALinearScan(long seed) throws Exception {
    var random = new SeededRandomness(seed);
    long first = random.nextInt(3) * 65_536L;
    var open = new OpenSegment(first, SIZE, 7);
    List<RecordedEvent> events = new ArrayList<>();
    for (int i = 0; i < SIZE; i++) {
      var event = new RecordedEvent(first + i, "s-1", 1 + i, 0, event(random));
      events.add(event);
      open.add(new EventLocation(1 + i, 0, 1 + i), 0, 5, IndexTerm.of(event));
    }
    List<Segment<? extends Exception>> segments = List.of(open, SegmentPropertyTest.seal(open));
    for (int round = 0; round < 60; round++) {
      EventQuery query = query(random);
      long from = first + random.nextInt(SIZE);
      for (Segment<? extends Exception> segment : segments) {
        assertThat(all(segment, query, Direction.FORWARDS, from))
            .as("%s from %d", query, from)
            .isEqualTo(
                events.stream()
                    .filter(event -> event.position() >= from && query.matches(event.event()))
                    .map(RecordedEvent::position)
                    .toList());
        assertThat(all(segment, query, Direction.BACKWARDS, from))
            .as("%s back from %d", query, from)
            .isEqualTo(
                events.reversed().stream()
                    .filter(event -> event.position() <= from && query.matches(event.event()))
                    .map(RecordedEvent::position)
                    .toList());
      }
    }
  }

  private static <X extends Exception> List<Long> all(
      Segment<X> segment, EventQuery query, Direction direction, long from) throws X {
    var matches = new Matches<>(segment, query, direction);
    int step = direction == Direction.FORWARDS ? 1 : -1;
    List<Long> found = new ArrayList<>();
    for (long at = matches.next(from); at != Matches.NONE; at = matches.next(at + step)) {
      found.add(at);
    }
    return found;
  }

  /** Some words are in nearly every event, some in hardly any. */
  private static String word(SeededRandomness random) {
    return "w" + (63 - Long.numberOfLeadingZeros(1 + random.nextInt(4000)));
  }

  private static List<String> words(SeededRandomness random, int max) {
    return Stream.generate(() -> word(random)).limit(random.nextInt(max + 1)).toList();
  }

  private static ProposedEvent event(SeededRandomness random) {
    return new ProposedEvent(
        new EventId(1, 1),
        word(random),
        ContentType.JSON,
        new byte[0],
        new byte[0],
        words(random, 3));
  }

  private static EventQuery query(SeededRandomness random) {
    return new EventQuery(
        Stream.generate(() -> new EventQuery.Item(words(random, 2), words(random, 2)))
            .limit(random.nextInt(4))
            .toList());
  }
}
