package dev.trimaran.events.examples.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.examples.course.CourseEvent.Announced;
import dev.trimaran.events.examples.course.CourseEvent.Enrolled;
import dev.trimaran.events.testkit.DeciderFixture;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Rules that span a course and a student hold under concurrent enrollments. */
class EnrolmentTest {

  private final EventStore store = EventStore.over(new MemoryEventLog(), CourseEvent.JSON);

  private void announce(String course, int seats) {
    store.append(
        "course-" + course, ExpectedRevision.NO_STREAM, List.of(new Announced(course, seats)));
  }

  @Test
  void theDeciderEnforcesSeatAndCourseLimits() {
    var wish = new Enrolment("chess", "ada");
    var chess = DeciderFixture.of(wish.decider()).given(new Announced("chess", 1));
    chess.when(wish).then(new Enrolled("chess", "ada"));
    chess.given(new Enrolled("chess", "ada")).when(wish).thenNothing();
    chess.given(new Enrolled("chess", "bob")).when(wish).thenRefused("chess has no seat left");
    chess
        .given(new Enrolled("go", "ada"), new Enrolled("art", "ada"), new Enrolled("tea", "ada"))
        .when(wish)
        .thenRefused("ada is in 3 courses");
  }

  @Test
  void concurrentEnrollmentsRespectAStudentsCourseLimit() throws Exception {
    List<Enrolment> wishes = new ArrayList<>();
    for (int course = 0; course < 10; course++) {
      announce("c" + course, 5);
      wishes.add(new Enrolment("c" + course, "ada"));
    }
    assertThat(refusals(wishes)).isEqualTo(10 - Enrolment.MAX_COURSES);
  }

  @Test
  void concurrentEnrollmentsDoNotOverbookACourse() throws Exception {
    announce("chess", 5);
    List<Enrolment> wishes = new ArrayList<>();
    for (int student = 0; student < 10; student++) {
      wishes.add(new Enrolment("chess", "s" + student));
    }
    assertThat(refusals(wishes)).isEqualTo(5);
    assertThatThrownBy(() -> new Enrolment("chess", "late").in(store))
        .hasMessageContaining("no seat");
  }

  private int refusals(List<Enrolment> wishes) throws InterruptedException {
    int refused = 0;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> all = new ArrayList<>();
      wishes.forEach(wish -> all.add(threads.submit(() -> wish.in(store))));
      for (Future<?> one : all) {
        try {
          one.get();
        } catch (ExecutionException e) {
          assertThat(e).hasCauseInstanceOf(IllegalStateException.class);
          refused++;
        }
      }
    }
    return refused;
  }
}
