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
 * relevant events, so the decision is based on a query and is retried if a matching event is
 * written concurrently.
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
    Query concerned =
        Query.tagged(CourseEvent.course(course)).or(Query.tagged(CourseEvent.student(student)));
    store.decide(concerned, decider(), this);
  }

  /** Returns the decider for this course and student. */
  Decider<Enrolment, Places, CourseEvent> decider() {
    return Decider.of(new Places(0, 0, 0, false), Enrolment::decide, this::evolve);
  }

  private static List<CourseEvent> decide(Enrolment wish, Places places) {
    if (places.enrolled()) {
      return List.of();
    }
    if (places.taken() >= places.seats()) {
      throw new IllegalStateException(wish.course() + " has no seat left");
    }
    if (places.courses() >= MAX_COURSES) {
      throw new IllegalStateException(wish.student() + " is in " + places.courses() + " courses");
    }
    return List.of(new Enrolled(wish.course(), wish.student()));
  }

  private Places evolve(Places places, CourseEvent event) {
    return switch (event) {
      case Announced(_, int seats) ->
          new Places(seats, places.taken(), places.courses(), places.enrolled());
      case Enrolled(String where, String who) -> changed(places, where, who, 1);
      case Left(String where, String who) -> changed(places, where, who, -1);
    };
  }

  private Places changed(Places places, String where, String who, int by) {
    boolean here = where.equals(course);
    boolean mine = who.equals(student);
    return new Places(
        places.seats(),
        places.taken() + (here ? by : 0),
        places.courses() + (mine ? by : 0),
        (here && mine) ? by > 0 : places.enrolled());
  }
}
