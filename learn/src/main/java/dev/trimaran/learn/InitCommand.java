package dev.trimaran.learn;

import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Project;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "init",
    description =
        "Creates a Maven project with the lessons and a week's skeleton, or adds the week to your"
            + " project. Files that you have changed are never overwritten.",
    footer = {"%nExample:", "  trimaran learn init 1 ~/lab"})
final class InitCommand extends Subcommand {

  @Parameters(
      index = "0",
      paramLabel = "WEEK",
      description = "Number of the week: 1 to 12, or 13 to 16 for the optional exercises.")
  private int number;

  @Parameters(
      index = "1",
      paramLabel = "DIR",
      description = "A new or empty directory, or your existing project.")
  private Path directory = Path.of(".");

  @Override
  public Integer call() throws IOException {
    Week week = week(number);
    Project project = Project.init(directory, week);
    print("Week %d: %s (about %d hours)", number, week.title(), week.hours());
    print("  read   %s", displayPath(project.root().resolve(week.page())));
    print("  write  %s", displayPath(project.root().resolve(Project.source(week.exercise()))));
    print("  run    %s", command("check", project));
    return 0;
  }
}
