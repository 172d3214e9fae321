package dev.trimaran.events.node.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.index.EventLocation;
import dev.trimaran.events.core.index.OpenSegment;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests which segments are searched for a stream whose events 0 to 3 are in the third of ten. */
class StreamSearchTest {

  private static final int SEGMENTS = 10;
  private static final int SEGMENT_EVENTS = 4;
  private static final int HOME = 2;
  private static final long STREAM = 77;

  private final List<Integer> asked = new ArrayList<>();
  private final IndexView view =
      new IndexView(
          IntStream.range(0, SEGMENTS).mapToObj(this::segment).toList(),
          SEGMENT_EVENTS,
          SEGMENTS * SEGMENT_EVENTS);

  private Segment<IOException> segment(int number) {
    var events = new OpenSegment(number * SEGMENT_EVENTS, SEGMENT_EVENTS, 1);
    for (int i = 0; i < SEGMENT_EVENTS; i++) {
      long stream = number == HOME ? STREAM : number;
      events.add(new EventLocation(number * SEGMENT_EVENTS + i + 1, 0, i), 0, stream, List.of());
    }
    return noting(number, events);
  }

  /** Records each search for a stream. */
  @SuppressWarnings("unchecked") // an in-memory segment throws no checked exception
  private Segment<IOException> noting(int number, OpenSegment events) {
    return (Segment<IOException>)
        Proxy.newProxyInstance(
            Segment.class.getClassLoader(),
            new Class<?>[] {Segment.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("find")) {
                asked.add(number);
              }
              return method.invoke(events, arguments);
            });
  }

  private void search(long low, long high, LastReadPositions.@Nullable ReadPosition mark)
      throws IOException {
    StreamSearch search = new StreamSearch(view, STREAM, low, high, mark);
    for (long revision = low; revision <= high; revision++) {
      assertThat(search.positionsOf(revision)).containsExactly(HOME * SEGMENT_EVENTS + revision);
    }
  }

  @Test
  void aFirstReadSearchesFromTheNewestSegment() throws IOException {
    search(0, 3, null);
    assertThat(asked).containsExactly(9, 8, 7, 6, 5, 4, 3, 2);
  }

  @Test
  void aRepeatedReadSearchesOnlyOneSegment() throws IOException {
    search(0, 3, new LastReadPositions.ReadPosition(3, HOME * SEGMENT_EVENTS + 3));
    assertThat(asked).containsExactly(HOME);
  }

  @Test
  void aSequentialReadSearchesOnlyOneSegment() throws IOException {
    search(2, 3, new LastReadPositions.ReadPosition(1, HOME * SEGMENT_EVENTS + 1));
    assertThat(asked).containsExactly(HOME);
  }
}
