package dev.trimaran.events.examples.course;

import dev.trimaran.events.examples.course.CourseEvent.Announced;
import dev.trimaran.events.examples.course.CourseEvent.Enrolled;
import dev.trimaran.events.examples.course.CourseEvent.Left;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import java.util.List;

/**
 * A command that enrolls a student in a course. Two rules must both hold: the course has a free
 * seat, and the student takes at most {@link #MAX_COURSES} courses. No single stream contains all
 * the events that these rules depend on. The command therefore queries the events of both the
 * course and the student, and is retried if another such event is written concurrently.
 */
public record Enrolment(String course, String student) {

  public static final int MAX_COURSES = 3;

  /**
   * The state needed to check both rules.
   *
   * @param seats the capacity of the course, or 0 if the course does not exist
   * @param taken the number of occupied seats
   * @param courses the number of courses that the student is enrolled in
   * @param enrolled whether the student is already enrolled in this course
   */
  public record Places(int seats, int taken, int courses, boolean enrolled) {}

  /** Executes this command against the store. */
  public void in(EventStore store) {
    Query query =
        Query.tagged(CourseEvent.course(course)).or(Query.tagged(CourseEvent.student(student)));
    store.decide(query, decider(), this);
  }

  /** Returns the decider for this course and student. */
  Decider<Enrolment, Places, CourseEvent> decider() {
    return Decider.of(new Places(0, 0, 0, false), Enrolment::decide, this::evolve);
  }

  private static List<CourseEvent> decide(Enrolment command, Places places) {
    if (places.enrolled()) {
      return List.of();
    }
    if (places.taken() >= places.seats()) {
      throw new IllegalStateException(command.course() + " has no seat left");
    }
    if (places.courses() >= MAX_COURSES) {
      throw new IllegalStateException(
          command.student() + " is in " + places.courses() + " courses");
    }
    return List.of(new Enrolled(command.course(), command.student()));
  }

  private Places evolve(Places places, CourseEvent event) {
    return switch (event) {
      case Announced(var course, int seats) ->
          new Places(seats, places.taken(), places.courses(), places.enrolled());
      case Enrolled(String eventCourse, String eventStudent) ->
          adjust(places, eventCourse, eventStudent, 1);
      case Left(String eventCourse, String eventStudent) ->
          adjust(places, eventCourse, eventStudent, -1);
    };
  }

  private Places adjust(Places places, String eventCourse, String eventStudent, int delta) {
    boolean sameCourse = eventCourse.equals(course);
    boolean sameStudent = eventStudent.equals(student);
    return new Places(
        places.seats(),
        places.taken() + (sameCourse ? delta : 0),
        places.courses() + (sameStudent ? delta : 0),
        (sameCourse && sameStudent) ? delta > 0 : places.enrolled());
  }
}
