package dev.trimaran.events.core.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.testsupport.Growth;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the terms under which an event is indexed. */
final class IndexTermTest {

  @Test
  void theCategoryIsTheStreamNameBeforeTheFirstDash() {
    assertThat(of("order-17-a", "placed", 4, "user:1", "user:2", "user:1"))
        .containsExactly(
            IndexTerm.type("placed"),
            IndexTerm.category("order"),
            IndexTerm.ORDINARY,
            IndexTerm.tag("user:1"),
            IndexTerm.tag("user:2"));
    assertThat(of("order", "placed", 1))
        .containsExactly(IndexTerm.type("placed"), IndexTerm.ORDINARY);
    assertThat(of("-17", "placed", 1))
        .containsExactly(IndexTerm.type("placed"), IndexTerm.ORDINARY);
  }

  @Test
  void systemEventsAreNotIndexedAsOrdinaryEvents() {
    assertThat(of("$$order-1", "$metadata", 0)).containsExactly(IndexTerm.type("$metadata"));
    assertThat(of("$users-x", "made", 0))
        .containsExactly(IndexTerm.type("made"), IndexTerm.STREAM_START);
    assertThat(of("order-1", "$streamDeleted", 9))
        .containsExactly(IndexTerm.type("$streamDeleted"), IndexTerm.category("order"));
  }

  @Test
  void namesThatDifferInCaseOrUnicodeFormHashDifferently() {
    List<String> names = List.of("", "a", "A", "a@b", "$a", "é", "e\u0301", "x".repeat(65_536));
    assertThat(names.stream().map(Hashes::stream).distinct()).hasSameSizeAs(names);
    assertThat(Hashes.stream("order-1")).as("part of the format").isEqualTo(ORDER_1);
  }

  private static final long ORDER_1 = -5317490017129670521L;

  private static List<IndexTerm> of(String stream, String type, long revision, String... tags) {
    ProposedEvent event =
        new ProposedEvent(
            new EventId(1, 2), type, ContentType.BINARY, new byte[0], new byte[0], List.of(tags));
    return IndexTerm.of(new RecordedEvent(0, stream, revision, 0, event));
  }

  /**
   * Clients choose the names, and hash collisions are easy to find. The table of an open segment
   * stays fast only if its keys are comparable.
   */
  @Test
  void indexesCollidingTagsInLinearTime() {
    Growth.assertLinear(1 << 15, this::indexCollidingTags);
  }

  private void indexCollidingTags(int tags) {
    var segment = new OpenSegment(0, Segment.MAX_EVENTS, 7);
    for (int i = 0; i < tags; i++) {
      var name = new StringBuilder();
      for (int bit = 0; bit < 15; bit++) {
        name.append((i >> bit & 1) == 0 ? "Aa" : "BB");
      }
      // All events are in one stream, so that only the table of terms grows.
      segment.add(new EventLocation(i + 1, 0, i), 0, 1, List.of(IndexTerm.tag(name.toString())));
    }
    assertThat(segment.count(IndexTerm.tag("Aa".repeat(15)))).isEqualTo(1);
  }
}
