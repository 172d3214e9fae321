package dev.trimaran.events.examples.course;

import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.List;

/** The events that record new courses and enrollments. */
public sealed interface CourseEvent {

  record Announced(String course, int seats) implements CourseEvent {}

  record Enrolled(String course, String student) implements CourseEvent {}

  record Left(String course, String student) implements CourseEvent {}

  /**
   * The serializer, which tags each event with its course and student so that queries can find it.
   */
  JsonEvents JSON =
      JsonEvents.of(CourseEvent.class)
          .tagged(Announced.class, event -> List.of(course(event.course())))
          .tagged(
              Enrolled.class, event -> List.of(course(event.course()), student(event.student())))
          .tagged(Left.class, event -> List.of(course(event.course()), student(event.student())));

  static String course(String name) {
    return "course:" + name;
  }

  static String student(String name) {
    return "student:" + name;
  }
}
