package dev.trimaran.events.testkit.contract;

import static dev.trimaran.events.testkit.contract.Samples.all;
import static dev.trimaran.events.testkit.contract.Samples.any;
import static dev.trimaran.events.testkit.contract.Samples.event;
import static dev.trimaran.events.testkit.contract.Samples.events;
import static dev.trimaran.events.testkit.contract.Samples.fresh;
import static dev.trimaran.events.testkit.contract.Samples.lastPosition;
import static dev.trimaran.events.testkit.contract.Samples.readAll;
import static dev.trimaran.events.testkit.contract.Samples.stream;
import static dev.trimaran.events.testkit.contract.Samples.tagged;
import static dev.trimaran.events.testkit.contract.Samples.unless;
import static dev.trimaran.events.testkit.contract.Samples.violations;
import static dev.trimaran.events.testkit.contract.Samples.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Tests append conditions, which implement dynamic consistency boundaries. A writer reads the
 * events that match a query and then appends with that query as its condition. The append must be
 * rejected if another matching event was written in between.
 */
interface ConditionContract extends LogUnderTest {

  @Test
  @DisplayName("A condition fails if a matching event follows its position")
  default void anEventThatTheDecisionHasNotSeenIsInTheWay() {
    String course = fresh("course");
    String stream = fresh("enrolment");
    long seen = written(log(), all(any(stream, event("Enrolled", course)))).position();
    StreamAppend more = any(stream, event("Enrolled", course));
    assertThat(log().append(unless(tagged(course), -1, more)))
        .isEqualTo(new AppendResult.ConditionFailed(seen));
    assertThat(stream(log(), stream)).hasSize(1);
    written(log(), unless(tagged(course), seen, more));
  }

  @Test
  @DisplayName("A query item matches any of its types and all of its tags")
  default void anItemMeansOneOfItsTypesAndAllOfItsTags() {
    String course = fresh("course");
    String student = fresh("student");
    written(log(), all(any(fresh("enrolment"), event("Enrolled", course, student))));
    List<EventQuery.Item> inTheWay =
        List.of(
            new EventQuery.Item(List.of("Enrolled"), List.of(course, student)),
            new EventQuery.Item(List.of("Left", "Enrolled"), List.of(student)));
    List<EventQuery.Item> others =
        List.of(
            new EventQuery.Item(List.of("Left"), List.of(course)),
            new EventQuery.Item(List.of(), List.of(course, fresh("student"))),
            new EventQuery.Item(List.of(fresh("Type")), List.of()));
    for (EventQuery.Item item : inTheWay) {
      var either = new EventQuery(List.of(others.getFirst(), item));
      assertThat(log().append(unless(either, -1, any(fresh("enrolment"), event("Left")))))
          .isInstanceOf(AppendResult.ConditionFailed.class);
    }
    written(log(), unless(new EventQuery(others), -1, any(fresh("enrolment"), event("Left"))));
  }

  @Test
  @DisplayName("Only the first of two appends with overlapping conditions succeeds")
  default void ofTwoDecisionsOnTheSameEventsOneIsWritten() {
    String course = fresh("course");
    String student = fresh("student");
    // One query selects the course and the other the student. Each new event matches both.
    Page ofCourse = log().read(Read.matching(tagged(course)).upToDate());
    Page ofStudent = log().read(Read.matching(tagged(student)).upToDate());
    assertThat(ofCourse.end() && ofStudent.end()).isTrue();
    written(
        log(),
        unless(
            tagged(course),
            ofCourse.last(),
            any(fresh("enrolment"), event("Enrolled", course, student))));
    assertThat(
            log()
                .append(
                    unless(
                        tagged(student),
                        ofStudent.last(),
                        any(fresh("enrolment"), event("Enrolled", course, student)))))
        .isInstanceOf(AppendResult.ConditionFailed.class);
  }

  @Test
  @DisplayName("Concurrent conditional appends do not overbook a course")
  default void noMoreSeatsAreGivenThanThereAre() throws Exception {
    String course = fresh("course");
    int seats = 5;
    Callable<Boolean> student =
        () -> {
          while (true) {
            var read = Read.matching(tagged(course)).upToDate();
            Page page = log().read(read);
            if (page.events().size() >= seats) {
              return false;
            }
            StreamAppend enrolled = any(fresh("enrolment"), event("Enrolled", course));
            if (log().append(unless(tagged(course), page.last(), enrolled))
                instanceof AppendResult.Written) {
              return true;
            }
          }
        };
    int enrolled = 0;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> seat : threads.invokeAll(Collections.nCopies(12, student))) {
        enrolled += seat.get() ? 1 : 0;
      }
    }
    assertThat(enrolled).isEqualTo(seats);
    assertThat(readAll(log(), Read.matching(tagged(course)).upToDate())).hasSize(seats);
  }

  @Test
  @DisplayName("An empty query matches any event")
  default void aQueryWithoutItemsMeansAnyEvent() {
    long before = lastPosition(log());
    written(log(), all(any(fresh("order"), event("Happened"))));
    StreamAppend more = any(fresh("order"), event("Happened"));
    assertThat(log().append(unless(EventQuery.ALL, before, more)))
        .isInstanceOf(AppendResult.ConditionFailed.class);
    written(log(), unless(EventQuery.ALL, lastPosition(log()), more));
  }

  @Test
  @DisplayName("A revision conflict takes precedence over a failed condition")
  default void expectationsAreToldBeforeAConditionThatFailsToo() {
    String tag = fresh("course");
    written(log(), all(any(fresh("order"), event("Happened", tag))));
    var wrong = new StreamAppend(fresh("order"), ExpectedRevision.STREAM_EXISTS, events(1));
    assertThat(violations(log(), unless(tagged(tag), -1, wrong))).hasSize(1);
  }

  @Test
  @DisplayName("A query with too many types and tags is rejected")
  default void aQueryHasALimit() {
    List<String> tags = Collections.nCopies(1025, "tag:1");
    EventQuery query = tagged(tags.toArray(String[]::new));
    List<Runnable> calls =
        List.of(
            () -> log().append(unless(query, -1, any(fresh("order"), event("Happened")))),
            () -> log().read(Read.matching(query)));
    for (Runnable call : calls) {
      EventLogException refusal = catchThrowableOfType(EventLogException.class, call::run);
      assertThat(refusal).hasMessageFindingMatch("(the query has|a query of) 1025 types and tags");
      assertThat(refusal.kind()).isEqualTo(EventLogException.Kind.INVALID);
    }
  }
}
