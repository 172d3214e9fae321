package dev.trimaran.events.testkit.contract;

import static dev.trimaran.events.testkit.contract.Samples.all;
import static dev.trimaran.events.testkit.contract.Samples.any;
import static dev.trimaran.events.testkit.contract.Samples.event;
import static dev.trimaran.events.testkit.contract.Samples.events;
import static dev.trimaran.events.testkit.contract.Samples.fresh;
import static dev.trimaran.events.testkit.contract.Samples.stream;
import static dev.trimaran.events.testkit.contract.Samples.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.List;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests deleting, truncating and limiting streams. */
interface DeletionContract extends LogUnderTest {

  private static List<Long> revisions(List<RecordedEvent> events) {
    return events.stream().map(RecordedEvent::revision).toList();
  }

  @Test
  @DisplayName("A deleted stream reads as empty and can be recreated")
  default void aDeletedStreamReadsAsNoneAndMayBeWrittenAnew() {
    String stream = fresh("order");
    Append first = Append.to(stream, ExpectedRevision.NO_STREAM, events(3));
    written(log(), first);
    assertThat(log().delete(stream, ExpectedRevision.exactly(2)))
        .isInstanceOfSatisfying(
            AppendResult.Written.class, done -> assertThat(done.revisions()).containsExactly(2L));
    Page none = log().read(Read.stream(stream));
    assertThat(none).isEqualTo(new Page(List.of(), 0, true, Page.NONE));
    assertThat(log().read(Read.stream(stream).backwards()).next()).isEqualTo(-1);
    assertThat(written(log(), first).repeated()).isTrue();
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, events(2)));
    assertThat(revisions(stream(log(), stream))).containsExactly(3L, 4L);
    assertThat(revisions(log().read(Read.stream(stream).backwards()).events()))
        .containsExactly(4L, 3L);
  }

  @Test
  @DisplayName("The metadata of a recreated stream can be written back")
  default void theMetadataOfARevivedStreamCanBeWrittenBack() {
    String stream = fresh("order");
    written(log(), Append.limit(stream, 2));
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, events(3)));
    log().delete(stream, ExpectedRevision.ANY);
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, events(1)));
    ProposedEvent read = stream(log(), "$$" + stream).getLast().event();
    var copy =
        new ProposedEvent(
            UUID.randomUUID(),
            read.type(),
            read.contentType(),
            read.data(),
            new byte[0],
            List.of());
    written(log(), all(any("$$" + stream, copy)));
    assertThat(revisions(stream(log(), stream))).containsExactly(3L);
    written(log(), Append.to(stream, ExpectedRevision.exactly(3), events(2)));
    assertThat(revisions(stream(log(), stream))).containsExactly(4L, 5L);
  }

  @Test
  @DisplayName("A deletion with the wrong expected revision is rejected")
  default void aStreamThatIsNotAsExpectedIsNotDeleted() {
    String stream = fresh("order");
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, events(2)));
    for (var expected : List.of(ExpectedRevision.NO_STREAM, ExpectedRevision.exactly(0))) {
      assertThat(log().delete(stream, expected))
          .isEqualTo(
              new AppendResult.Refused(
                  List.of(new AppendResult.Violation(0, stream, expected, 1))));
    }
    assertThat(stream(log(), stream)).hasSize(2);
    String absent = fresh("order");
    assertThat(log().delete(absent, ExpectedRevision.ANY)).isInstanceOf(AppendResult.Written.class);
    assertThat(log().delete(absent, ExpectedRevision.STREAM_EXISTS))
        .isInstanceOf(AppendResult.Refused.class);
    written(log(), all(any(absent, event("Happened"))));
    assertThat(stream(log(), absent)).hasSize(1);
  }

  @Test
  @DisplayName("Truncation hides the events before a revision")
  default void theBeginningOfAStreamIsLetGoOf() {
    String stream = fresh("order");
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, events(5)));
    log().truncate(stream, 3);
    log().truncate(stream, 1);
    assertThat(revisions(stream(log(), stream))).containsExactly(3L, 4L);
    Page back = log().read(Read.stream(stream).backwards());
    assertThat(revisions(back.events())).containsExactly(4L, 3L);
    assertThat(back.end()).isTrue();
    assertThat(back.next()).isEqualTo(-1);
    log().truncate(stream, 100);
    assertThat(log().read(Read.stream(stream))).isEqualTo(new Page(List.of(), 5, true, 4));
    written(log(), Append.to(stream, ExpectedRevision.exactly(4), events(1)));
    assertThat(revisions(stream(log(), stream))).containsExactly(5L);
    String absent = fresh("order");
    log().truncate(absent, 7);
    written(log(), all(any(absent, event("Happened"))));
    assertThat(stream(log(), absent)).hasSize(1);
  }

  @Test
  @DisplayName("maxCount hides all but the newest events")
  default void maxCountHidesAllButTheNewestEvents() {
    String stream = fresh("order");
    Append first = Append.to(stream, ExpectedRevision.NO_STREAM, events(5));
    written(log(), first);
    written(log(), Append.limit(stream, 2));
    assertThat(revisions(stream(log(), stream))).containsExactly(3L, 4L);
    assertThat(log().append(Append.limit(stream, 1))).isInstanceOf(AppendResult.Refused.class);
    written(log(), Append.to(stream, ExpectedRevision.exactly(4), events(1)));
    Page back = log().read(Read.stream(stream).backwards());
    assertThat(revisions(back.events())).containsExactly(5L, 4L);
    assertThat(back.end()).isTrue();
    assertThat(written(log(), first).repeated()).isTrue();
  }

  @Test
  @DisplayName("maxCount applies to a new stream and survives truncation and deletion")
  default void maxCountAppliesToANewStreamAndSurvivesTruncationAndDeletion() {
    String stream = fresh("order");
    written(log(), Append.limit(stream, 2));
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, events(3)));
    log().truncate(stream, 2);
    assertThat(revisions(stream(log(), stream))).containsExactly(2L);
    log().delete(stream, ExpectedRevision.ANY);
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, events(3)));
    assertThat(revisions(stream(log(), stream))).containsExactly(4L, 5L);
  }

  @Test
  @DisplayName("Read-only system streams cannot be deleted or truncated")
  default void whatNobodyWritesToIsNotTakenAway() {
    for (String name : List.of("$all", "$ce-order")) {
      for (ThrowingCallable call :
          List.<ThrowingCallable>of(
              () -> log().delete(name, ExpectedRevision.ANY), () -> log().truncate(name, 1))) {
        EventLogException refusal = catchThrowableOfType(EventLogException.class, call);
        assertThat(refusal).isNotNull().hasMessageContaining(name);
        assertThat(refusal.kind()).isEqualTo(EventLogException.Kind.INVALID);
      }
    }
  }
}
