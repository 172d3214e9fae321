package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Gate;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.optional.OptionalWeeks;
import java.util.ArrayList;
import java.util.List;

/** The weeks of the course. */
public final class Course {

  public static final int WEEKS = 12;

  /** The number of the last optional exercise. These exercises are numbered after the weeks. */
  public static final int LAST = 16;

  private Course() {}

  /** Returns whether this number belongs to an exercise that the course does not require. */
  public static boolean isOptional(int number) {
    return number > WEEKS;
  }

  /** Returns a week, without the steps that it repeats from earlier weeks. */
  public static Week week(int number) {
    return switch (number) {
      case 1 -> ElectionWeeks.first();
      case 2 -> ElectionWeeks.second();
      case 3 -> ReplicationWeeks.third();
      case 4 -> ReplicationWeeks.fourth();
      case 5 -> RingWeeks.fifth();
      case 6 -> RingWeeks.sixth();
      case 7 -> GossipWeek.week();
      case 8 -> QuorumWeek.week();
      case 9 -> StoreWeek.week();
      case 10 -> AggregateWeek.week();
      case 11 -> ProjectionWeek.week();
      case 12 -> RebuildWeek.week();
      case 13 -> OptionalWeeks.reads();
      case 14 -> OptionalWeeks.sessions();
      case 15 -> OptionalWeeks.snapshots();
      case 16 -> OptionalWeeks.members();
      default ->
          throw new IllegalArgumentException(
              "there is no week "
                  + number
                  + "; the weeks are 1 to "
                  + WEEKS
                  + ", and the optional exercises are "
                  + (WEEKS + 1)
                  + " to "
                  + LAST);
    };
  }

  /**
   * Returns all steps that {@code trimaran learn check} runs for a week. If earlier weeks used the
   * same learner class, their steps come first, except for the steps that run random seeds. The
   * week's own steps follow.
   */
  public static List<Step> steps(Week week) {
    List<Step> steps = new ArrayList<>();
    for (int number = 1; number < week.number(); number++) {
      Week earlier = week(number);
      if (earlier.exercise().equals(week.exercise())) {
        earlier.steps().stream().filter(step -> step.gate() != Gate.SEEDS).forEach(steps::add);
      }
    }
    steps.addAll(week.steps());
    return steps;
  }
}
