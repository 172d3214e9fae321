package dev.trimaran.events.testkit.contract;

import static dev.trimaran.events.testkit.contract.Samples.all;
import static dev.trimaran.events.testkit.contract.Samples.any;
import static dev.trimaran.events.testkit.contract.Samples.event;
import static dev.trimaran.events.testkit.contract.Samples.events;
import static dev.trimaran.events.testkit.contract.Samples.fresh;
import static dev.trimaran.events.testkit.contract.Samples.ids;
import static dev.trimaran.events.testkit.contract.Samples.lastPosition;
import static dev.trimaran.events.testkit.contract.Samples.readAll;
import static dev.trimaran.events.testkit.contract.Samples.stream;
import static dev.trimaran.events.testkit.contract.Samples.tagged;
import static dev.trimaran.events.testkit.contract.Samples.written;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests paged reads of streams and queries in both directions. */
interface ReadContract extends LogUnderTest {

  private static List<Long> revisions(List<RecordedEvent> events) {
    return events.stream().map(RecordedEvent::revision).toList();
  }

  @Test
  @DisplayName("A stream can be read in both directions from any revision")
  default void aStreamIsReadBothWaysFromAnyPlace() {
    String stream = fresh("order");
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, events(7)));
    Read forwards = Read.stream(stream);
    assertThat(revisions(log().read(forwards).events()))
        .containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
    assertThat(revisions(log().read(forwards.from(4)).events())).containsExactly(4L, 5L, 6L);
    assertThat(revisions(log().read(forwards.backwards()).events()))
        .containsExactly(6L, 5L, 4L, 3L, 2L, 1L, 0L);
    assertThat(revisions(log().read(forwards.backwards().from(2)).events()))
        .containsExactly(2L, 1L, 0L);
  }

  @Test
  @DisplayName("Paging returns every event once, in both directions")
  default void pagesFollowEachOther() {
    String stream = fresh("order");
    String tag = fresh("tag");
    for (int i = 0; i < 5; i++) {
      written(log(), all(any(stream, event("Happened", tag), event("Other"))));
    }
    for (Read read : List.of(Read.stream(stream), Read.matching(tagged(tag)))) {
      Page first = log().read(read.atMost(2));
      assertThat(first.events()).hasSize(2);
      assertThat(first.end()).isFalse();
      List<RecordedEvent> whole = readAll(log(), read);
      assertThat(ids(readAll(log(), read.atMost(2)))).isEqualTo(ids(whole));
      assertThat(ids(readAll(log(), read.backwards().atMost(2)))).isEqualTo(ids(whole).reversed());
    }
  }

  @Test
  @DisplayName("A page reports where the next page starts")
  default void aPageSaysWhereToReadOn() {
    String stream = fresh("order");
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, events(3)));
    Page whole = log().read(Read.stream(stream));
    assertThat(whole.next()).isEqualTo(3);
    assertThat(whole.last()).isEqualTo(2);
    assertThat(log().read(Read.stream(stream).backwards()).next()).isEqualTo(-1);
    Page beyond = log().read(Read.stream(stream).from(9));
    assertThat(beyond).isEqualTo(new Page(List.of(), 9, true, 2));
    written(log(), all(any(stream, event("Happened"))));
    assertThat(revisions(log().read(Read.stream(stream).from(whole.next())).events()))
        .containsExactly(3L);
  }

  @Test
  @DisplayName("A missing stream reads as empty")
  default void aStreamThatIsNotThereHasNoEvents() {
    Read read = Read.stream(fresh("order"));
    assertThat(log().read(read)).isEqualTo(new Page(List.of(), 0, true, Page.NONE));
    assertThat(log().read(read.backwards())).isEqualTo(new Page(List.of(), -1, true, Page.NONE));
    assertThat(log().read(Read.matching(tagged(fresh("tag")))).events()).isEmpty();
  }

  @Test
  @DisplayName("A query finds matching events in all streams")
  default void aQueryFindsWhatMatchesInAllStreams() {
    long before = lastPosition(log());
    String tag = fresh("tag");
    ProposedEvent[] sent = {
      event("A", tag), event("B", tag, "more"), event("C", tag), event("A"), event("A", tag, tag)
    };
    for (ProposedEvent one : sent) {
      written(log(), all(any(fresh("order"), one)));
    }
    assertThat(matching(List.of(), tag)).isEqualTo(ids(sent[0], sent[1], sent[2], sent[4]));
    assertThat(matching(List.of("A", "B"), tag)).isEqualTo(ids(sent[0], sent[1], sent[4]));
    assertThat(matching(List.of(), tag, "more")).isEqualTo(ids(sent[1]));
    Read all = Read.matching(EventQuery.ALL).upToDate();
    assertThat(ids(readAll(log(), all.from(before + 1)))).isEqualTo(ids(sent));
    Page latest = log().read(all.backwards().atMost(1));
    assertThat(ids(latest.events())).isEqualTo(ids(sent[4]));
    assertThat(latest.last()).isEqualTo(latest.events().getFirst().position());
  }

  private List<java.util.UUID> matching(List<String> types, String... tags) {
    var item = new EventQuery.Item(types, List.of(tags));
    return ids(readAll(log(), Read.matching(new EventQuery(List.of(item))).upToDate()));
  }

  @Test
  @DisplayName("Paging through a query with few matches terminates")
  default void aQueryThatMatchesLittleComesToItsEnd() {
    String tag = fresh("tag");
    ProposedEvent rare = event("Happened", tag);
    written(log(), Append.to(fresh("order"), ExpectedRevision.ANY, events(500)));
    written(log(), all(any(fresh("order"), rare)));
    written(log(), Append.to(fresh("order"), ExpectedRevision.ANY, events(500)));
    Read read = Read.matching(tagged(tag)).upToDate().atMost(10);
    assertThat(ids(readAll(log(), read))).isEqualTo(ids(rare));
    assertThat(ids(readAll(log(), read.backwards()))).isEqualTo(ids(rare));
  }

  @Test
  @DisplayName("System events do not match any query")
  default void theSystemsEventsMatchNoQuery() {
    long before = lastPosition(log());
    String stream = fresh("order");
    String tag = fresh("tag");
    written(log(), all(any(stream, event("$hidden", tag), event("Happened", tag))));
    assertThat(stream(log(), stream)).hasSize(2);
    for (EventQuery query : List.of(EventQuery.ALL, tagged(tag))) {
      List<RecordedEvent> found = readAll(log(), Read.matching(query).from(before + 1));
      assertThat(found.stream().map(RecordedEvent::type)).containsExactly("Happened");
    }
  }

  @Test
  @DisplayName("A writer reads its own writes")
  default void aWriterReadsWhatItHasWritten() {
    String stream = fresh("order");
    List<Long> read = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      long position = written(log(), all(any(stream, event("Happened")))).position();
      Page page = log().read(Read.stream(stream).from(i));
      read.addAll(revisions(page.events()));
      assertThat(page.events().getLast().position()).isEqualTo(position);
    }
    assertThat(read).hasSize(50);
  }
}
