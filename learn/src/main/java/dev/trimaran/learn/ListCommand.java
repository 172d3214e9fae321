package dev.trimaran.learn;

import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.week.Course;
import picocli.CommandLine.Command;

@Command(name = "list", description = "Lists the weeks of the course.")
final class ListCommand extends Subcommand {

  @Override
  public Integer call() {
    print("WEEK  %-40s %-14s STEPS  HOURS", "TOPIC", "YOU WRITE");
    for (int number = 1; number <= Course.LAST; number++) {
      Week week = week(number);
      if (number == Course.WEEKS + 1) {
        print("Optional, after week 4:");
      }
      print(
          "%4d  %-40s %-14s %5d  %5d",
          number, week.title(), week.exercise(), week.steps().size(), week.hours());
    }
    print("%nTo warm up:  %s learn hunt%nTo start:    %1$s learn init 1 DIR", launcherName());
    print("The init command copies the lessons to DIR/docs/learn.");
    return 0;
  }
}
