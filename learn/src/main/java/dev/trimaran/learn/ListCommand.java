package dev.trimaran.learn;

import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.week.Course;
import picocli.CommandLine.Command;

@Command(name = "list", description = "Lists the weeks of the course.")
final class ListCommand extends Subcommand {

  @Override
  public Integer call() {
    print("WEEK  %-40s %-14s STEPS  HOURS  LESSON", "TOPIC", "YOU WRITE");
    for (int number = 1; number <= Course.WEEKS; number++) {
      Week week = week(number);
      print(
          "%4d  %-40s %-14s %5d  %5d  %s",
          number, week.title(), week.exercise(), week.steps().size(), week.hours(), week.page());
    }
    print("%nTo warm up:  %s learn hunt%nTo start:    %1$s learn init 1 DIR", launcherName());
    return 0;
  }
}
