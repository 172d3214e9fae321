package dev.trimaran.learn;

import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.util.Locale;
import picocli.CommandLine.Command;

@Command(
    name = "status",
    description = "Shows your progress in each week, as of its most recent check.")
final class StatusCommand extends ProjectSubcommand {

  @Override
  public Integer call() throws IOException {
    Project project = project();
    int current = project.number("week");
    for (int number = 1; number <= Course.LAST; number++) {
      Week week = week(number);
      if (number == Course.WEEKS + 1) {
        print("Optional, after week 4:");
      }
      int steps = week.steps().size();
      int passed = Math.clamp(project.number("passed." + number), 0, steps);
      String state = passed == steps ? "done" : "next step: " + week.steps().get(passed).name();
      if (passed == steps && number == 4 && project.number("finale") == 0) {
        state = "next: the finale";
      }
      String bar = "#".repeat(passed) + ".".repeat(steps - passed);
      String row =
          String.format(
              Locale.ROOT,
              "%s %2d  %-40s %-10s %s",
              number == current ? ">" : " ",
              number,
              week.title(),
              bar,
              passed > 0 || number == current ? state : "");
      print(row.stripTrailing());
    }
    return 0;
  }
}
